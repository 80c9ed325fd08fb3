import { DatabaseSync } from 'node:sqlite';

function show(name, action) {
  try {
    console.log(name, JSON.stringify(action()));
  } catch (error) {
    console.log(name, error.code, error.message);
  }
}

const source = new DatabaseSync(':memory:');
source.exec("create table archived (name); insert into archived values ('old')");
const db = new DatabaseSync(':memory:');
db.exec("create table kept (n); insert into kept values (1), (2); attach ':memory:' as other");
const earlier = db.prepare('select * from kept');
db.deserialize(source.serialize(), { dbName: 'other' });
show('the main database stays', () => db.prepare('select n, name from kept, other.archived').all());
show('an earlier statement', () => earlier.all());
show('an empty image', () => db.deserialize(new Uint8Array()));

show('an ambiguous name', () => db.prepare('select $n, @n').get({ n: 1 }));
show('full names', () => db.prepare('select $n, @n').get({ $n: 1, '@n': 2 }));
show('a flag that is text', () => new DatabaseSync(':memory:', { readOnly: 'false' }));

db.aggregate('running', { start: 0, step: (sum, n) => sum + n, inverse: (sum, n, _unused) => sum - n });
show('the arguments of inverse count', () => db.prepare('select running(n, 0) as sum from kept').get());
