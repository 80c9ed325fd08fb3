import { DatabaseSync } from 'node:sqlite';

const db = new DatabaseSync(':memory:');
const show = (row) => console.log(row.text);

for (const value of [undefined, null, new ArrayBuffer(0), new ArrayBuffer(2), new SharedArrayBuffer(3)]) {
  db.function('constant', () => value);
  db.aggregate('total', { start: 0, step: (_total, _each) => 0, result: () => value });
  show(db.prepare('select quote(?) as text').get(value));
  show(db.prepare('select quote(:value) as text').get({ value }));
  show(db.prepare('select quote(constant()) as text').get());
  show(db.prepare('select quote(total(1)) as text').get());
  show(db.createTagStore().get`select quote(${value}) as text`);
}

const rows = () => db.prepare('values (1), (2), (3)').iterate();
console.log(rows() instanceof Iterator, String(rows()));
console.log(
  rows()
    .map(({ column1 }) => column1)
    .take(2)
    .toArray()
    .join(),
);
