import { once } from 'node:events';
import { connect } from 'node:net';
import * as fc from 'fast-check';
import { it, onTestFinished } from 'vitest';
import { mariadb } from '../../../programs/databases/mariadb/mariadb.ts';
import {
  encodeLogin,
  encodeQuery,
  parsePackets,
  parseResponse,
  rowsOf,
} from '../../../programs/databases/mariadb/protocol.ts';
import { exchange } from '../../../programs/databases/shared/contents/test-server.ts';
import { MariadbStore } from './mariadb-store.ts';
import { DECIMAL, HEX, TEXT, TIMESTAMP, expectRoundTrips, integer, serve } from './testing/round-trip.ts';

const quoted = (text: fc.Arbitrary<string>) =>
  text.map((each) => `_utf8mb4 x'${Buffer.from(each).toString('hex')}'`);
const all = (types: string, value: fc.Arbitrary<string>) =>
  types.split('|').map((type) => [type, value] as const);
const shape = (type: string, text: string) =>
  all(
    type,
    fc.nat(99).map((n) => `st_geomfromtext('${text.replaceAll('N', `${n}.1`)}')`),
  );

/** An SQL expression for a value, by type. */
const VALUES = [
  ...[8, 16, 24, 32, 64].flatMap((bits, at) =>
    all(['tinyint', 'smallint', 'mediumint', 'int', 'bigint'][at] ?? '', integer(bits)),
  ),
  ...all('bigint unsigned|bit(64)', fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }).map(String)),
  ...all('decimal(65,25)', DECIMAL),
  ...all(
    'float',
    fc.float({ noNaN: true, min: -(2 ** 100), max: 2 ** 100 }).map((n) => n.toExponential()),
  ),
  ...all(
    'double',
    fc.double({ noNaN: true, noDefaultInfinity: true }).map((n) => n.toExponential()),
  ),
  ...all('char(99)|varchar(99)|tinytext|text|mediumtext|longtext', quoted(TEXT)),
  ...all('varchar(9) character set latin1', quoted(fc.constantFrom('é', 'ß '))),
  ...all(
    'binary(8)|varbinary(8)|tinyblob|blob|mediumblob|longblob',
    HEX.map((hex) => `x'${hex}'`),
  ),
  ...all(
    'date|time(6)|datetime(6)|timestamp(6) null',
    TIMESTAMP.map((text) => `timestamp '${text.slice(0, 26)}'`),
  ),
  ...all('year', fc.integer({ min: 1901, max: 2155 }).map(String)),
  ...all("enum('a','b')|set('a','b')", fc.constantFrom("'a'", "'b'")),
  ...all('json', quoted(fc.json({ maxDepth: 1 }))),
  ...all(
    'uuid',
    quoted(fc.uuid({ version: 4 })).map((text) => `concat(${text})`),
  ),
  ...all(
    'inet4',
    fc.ipV4().map((text) => `'${text}'`),
  ),
  ...all(
    'inet6',
    fc.nat(9999).map((n) => `'2001:db8::${n}'`),
  ),
  ...shape('point|geometry', 'point(N 1)'),
  ...shape('linestring', 'linestring(N 1,2 2)'),
  ...shape('polygon', 'polygon((0 0,N 1,2 2,0 0))'),
  ...shape('multipoint', 'multipoint(N 1)'),
  ...shape('multilinestring', 'multilinestring((N 1,2 2))'),
  ...shape('multipolygon', 'multipolygon(((0 0,N 1,2 2,0 0)))'),
  ...shape('geometrycollection', 'geometrycollection(point(N 1))'),
];

it('saves, changes and restores random rows of every built-in column type', async () => {
  const client = connect(await serve(mariadb({ database: 'shop' })), '127.0.0.1').on('error', () => {});
  onTestFinished(() => void client.destroy());
  const send = async (request: Buffer) => {
    const response = await exchange(client, request, (bytes) => parseResponse(parsePackets(bytes).packets));
    if (response.kind === 'error') throw new Error(response.message);
    return response.kind === 'rows' ? rowsOf(response) : [];
  };
  const query = (statement: string) => send(encodeQuery(statement));
  await once(client, 'data');
  await send(encodeLogin('lockstep', 0));
  await query('use shop');
  await query(
    `create table types (${VALUES.map(([type], at) => `c${at} ${type}`).join(', ')}) character set utf8mb4`,
  );
  const row = fc.tuple(...VALUES.map(([, value]) => fc.option(value, { nil: 'null', freq: 8 })));
  await expectRoundTrips(new MariadbStore({ kind: 'mariadb', query }), fc.array(row, { maxLength: 3 }), {
    async fill(rows) {
      await query('set session transaction read write');
      await query('delete from types');
      for (const values of rows) await query(`insert into types values (${values.join(', ')})`);
    },
    // The checksum covers the stored bytes of each row.
    dump: () => query('checksum table types extended'),
  });
});
