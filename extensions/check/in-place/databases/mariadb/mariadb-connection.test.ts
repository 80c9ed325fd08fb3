import { expect, it, vi } from 'vitest';
import { COMMANDS, LAST_PREPARED, readLength } from '../../../../programs/api/calls.ts';
import { encodeLogin, encodePacket, encodeQuery } from '../../../../programs/databases/mariadb/protocol.ts';
import { CopyNames } from '../copy-names.ts';
import { MariadbConnection } from './mariadb-connection.ts';
import { MariadbRewriter } from './mariadb-statements.ts';
import { withLength } from './mariadb-values.ts';

type Part = number | string | Buffer;

const COPY = new CopyNames().next();
const bytes = (...parts: Part[]): Buffer =>
  Buffer.concat(parts.map((part) => (typeof part === 'number' ? Buffer.of(part) : Buffer.from(part))));
const sized = (...parts: Part[]): Buffer => bytes(bytes(...parts).length, ...parts);
const int32 = (value: number): Buffer => Buffer.from(Uint32Array.of(value).buffer);
const command = (...parts: Part[]): Buffer => encodePacket({ sequence: 0, body: bytes(...parts) });
const response = (...bodies: Buffer[]): Buffer =>
  Buffer.concat(bodies.map((body, at) => encodePacket({ sequence: at + 1, body })));
const [OK, EOF, ERROR, NULL] = [
  bytes(0, 0, 0, 2, 0, 0, 0),
  bytes(0xfe, 0, 0, 2, 0),
  bytes(0xff, 1, 4, '#42000'),
  0xfb,
];
const column = (name: string): Buffer =>
  bytes(...['def', name, 't', 't', 'c', 'c', Buffer.alloc(12)].map((each) => sized(each)));
const rows = (name: string, row: Buffer): Buffer =>
  response(bytes(2), column(name), column(''), EOF, row, EOF);

function open(isDisposable = false) {
  const context = {
    isDisposable,
    rewriter: new MariadbRewriter({
      copyOf: (name) => Promise.resolve(name === 'shöp' ? COPY : name),
      exists: (name) => name === 'shöp',
    }),
    originalOf: (name: string) => (name === COPY ? 'shöp' : name),
    schemaChanged: vi.fn(),
    failed: vi.fn(),
  };
  return {
    ...context,
    connection: new MariadbConnection(null, encodeLogin('app', 0).subarray(4), OK, context),
  };
}

/** The commands and the responses of a session with a database of some name, as in the manual of the protocol. */
function conversation(name: string): [command: Buffer, response: Buffer][] {
  const execute = (id: number, types: Buffer) =>
    command(COMMANDS.execute, int32(id), 0, int32(1), 0, types, sized('shöp'), sized(name));
  const binaryRows = rows(name, bytes(0, 0, sized(name), sized(name)));
  return [
    [
      command(COMMANDS.initDb, name),
      response(
        bytes(
          0,
          0,
          0,
          2,
          0x40,
          0,
          0,
          sized('info'),
          sized(0, sized(sized('a'), sized(COPY)), 1, sized(sized(name))),
        ),
      ),
    ],
    [
      command(COMMANDS.prepare, 'select ?, database() = ?'),
      response(bytes(0, int32(7), 0, 0, 2, 0, 0, 0, 0), column(''), column(''), EOF),
    ],
    [encodeQuery(`select * from \`${name}\`.t`), rows(name, bytes(NULL, sized(`in ${name}`)))],
    [execute(LAST_PREPARED, bytes(1, 253, 0, 253, 0)), binaryRows],
    [execute(7, bytes(0)), binaryRows],
    [command(COMMANDS.execute, int32(8)), response(bytes(ERROR, `unknown in ${name}`))],
    [command(COMMANDS.query, "do '", 0xff, "'"), response(OK)],
    [encodeQuery('do 1'), response(bytes(OK, sized(COPY)))],
    [encodeQuery("load data local infile 'a' into table t"), response(bytes(NULL, COPY))],
    [encodeQuery('use `shöp`'), bytes()],
  ];
}

it.each([1, 1000])(
  'translates a session with the original into one with the copy, in chunks of %i bytes',
  async (size) => {
    const { connection, failed, schemaChanged } = open();
    for (const [step, [sent, expected]] of conversation('shöp').entries()) {
      const [forwarded, received] = conversation(COPY)[step] ?? [];
      expect((await connection.rewrite(sent)).toString('latin1')).toBe(forwarded.toString('latin1'));
      const chunks: Buffer[] = [];
      for (let at = 0; at < received.length; at += size)
        chunks.push(...connection.regroup(received.subarray(at, at + size)));
      expect(bytes(...chunks).toString('latin1')).toBe(expected.toString('latin1'));
    }
    expect(failed).toHaveBeenCalledTimes(1);
    expect(schemaChanged).not.toHaveBeenCalled();
  },
);

it('leaves the commands for a disposable database unchanged, and refuses a change of user', async () => {
  const { connection } = open(true);
  for (const [sent] of conversation('shöp')) expect(await connection.rewrite(sent)).toBe(sent);
  await expect(connection.rewrite(command(COMMANDS.changeUser))).rejects.toThrow('change the user');
});

it('follows changes of the schema, and stays in a system database if USE fails', async () => {
  const { connection, rewriter, schemaChanged } = open();
  const states = [];
  for (const [sql, reply] of [
    ['use mysql', OK],
    ['use other', ERROR],
    ['use other', OK],
    ['drop table t; do 1', OK],
  ]) {
    await connection.rewrite(encodeQuery(sql));
    connection.regroup(response(reply));
    states.push([rewriter.isInSystemDatabase, schemaChanged.mock.calls.length]);
  }
  expect(states).toEqual([
    [true, 0],
    [true, 0],
    [false, 0],
    [false, 1],
  ]);
});

it.each([
  [0, 1],
  [250, 1],
  [251, 3],
  [65_535, 3],
  [65_536, 4],
])('encodes the length %i in %i bytes', (length, size) => {
  expect(readLength(withLength(Buffer.alloc(length)), 0)).toEqual([length, size]);
});
