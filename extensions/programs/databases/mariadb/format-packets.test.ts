import { expect, it } from 'vitest';
import { formatPackets, unquoteIdentifiers } from './format-packets.ts';
import { CAPABILITY, encodeLogin } from './protocol.ts';
import { errorPacket, okPacket, packets, resultSet } from './testing/packets.ts';

const EOF = '\xfe\0\0\0\0';

it.each([
  ['a handshake', packets(0, '\x0a11.4\0mysql_native_password\0')],
  ['a login request', encodeLogin('ann', CAPABILITY.namedMethod)],
  ['select a from b', packets(0, '\x03 select `a` from b')],
  ['to prepare: select ?', packets(0, '\x16select ?')],
  ['a prepared statement', packets(0, '\x17\x07\0\0\0\0\x01\0\0\0')],
  ['do mysql_native_password\0', packets(0, '\x03do mysql_native_password\0')],
  ['a disconnect', packets(0, '\x01')],
  ['OK', okPacket()],
  ['OK for 1 row', okPacket(1)],
  ['OK for 258 rows', packets(3, '\0\xfc\x02\x01\0\0\0')],
  ['OK for 65536 rows', packets(1, '\0\xfd\0\0\x01\x05\0\0')],
  ['the error 1146: missing', errorPacket(1146, 'missing')],
  ['the error 1040: too many', packets(1, '\xff\x10\x04too many')],
  ['0 rows', resultSet(EOF, EOF)],
  ['1 row: 5', resultSet(EOF, '\x015', EOF)],
  ['1 row: 1234', resultSet('\x041234', `${EOF}\0\0`)],
  ['1 row: null', resultSet(EOF, '\xfb', EOF)],
  ['1 row', resultSet(EOF, '\0\0\x05\0\0\0', EOF)],
  ['2 rows', resultSet(EOF, '\x015', '\x016', EOF)],
])('formats packets as %s', (text, bytes) => {
  expect(formatPackets(bytes)).toBe(text);
});

it('leaves other bytes to other protocols', () => {
  const others = [
    Buffer.from('GET / HTTP/1.1\r\n'),
    Buffer.concat([okPacket(), Buffer.of(1)]),
    packets(4, '\0\0\0'),
    packets(1, ''),
    resultSet(EOF, '\x015'),
    ...[
      '\x03#a',
      '\x16#a',
      '\x17',
      '\x17\0\0\0\0\0\x02\0\0\0',
      '\x18\0\0\0\0\0\x01\0\0\0',
      '\x01a',
      '\x02',
    ].map((body) => packets(0, body)),
  ];
  expect(others.map(formatPackets)).toEqual(others.map(() => null));
});

it('keeps the backticks in a string', () => {
  expect(unquoteIdentifiers("`name` = 'it\\'s `x`' or `id`")).toBe("name = 'it\\'s `x`' or id");
});
