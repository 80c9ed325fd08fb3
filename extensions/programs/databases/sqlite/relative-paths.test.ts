import { expect, it } from 'vitest';
import { logsOfCode } from '../../node/testing/in-program.ts';

it('finds a database, an attached one and a backup in the current working directory', async () => {
  const code = `
    const [fs, { DatabaseSync, backup }] = [require('node:fs'), require('node:sqlite')];
    new DatabaseSync(':memory:');
    fs.mkdirSync('service/data', { recursive: true });
    process.chdir('service');
    const db = new DatabaseSync('data/main.db');
    db.exec("create table a (b); attach 'data/other.db' as other; create table other.a (b)");
    backup(db, 'data/backup.db').then(() => console.log(fs.readdirSync('/service/data').join()));`;
  expect(await logsOfCode(code)).toEqual(['backup.db,main.db,other.db']);
});
