import { expect, it } from 'vitest';
import { Connection } from '../../../programs/databases/sqlite/connection.ts';
import { simulate } from '../../../programs/script/simulate.ts';
import { SqliteStore } from './sqlite-store.ts';

const READ_WRITE_CREATE = 6;

it('restores values of every type, without firing triggers', () =>
  simulate(1, () => {
    const connection = new Connection('shop.db', READ_WRITE_CREATE, ({ message }) => new Error(message));
    connection.execute(`create table items (value); create table log (value);
      insert into items values (1), (1.5), ('lamp'), (null), (x'00ff'), (9007199254740993), (9e999);
      create trigger logged after insert on items begin insert into log values (1); end`);
    const store = new SqliteStore('shop.db');
    const before = store.read();
    connection.execute('delete from items');
    store.write(before, ['items']);
    const { items, log } = store.read();
    expect(store.view('items', items).rows.map(({ value }) => value)).toEqual([
      1,
      1.5,
      'lamp',
      null,
      { hex: '00ff' },
      { integer: '9007199254740993' },
      { real: 'Infinity' },
    ]);
    expect(log).toBe('[]');
  }));
