import { expect, it } from 'vitest';
import { CommandReader, ErrorReply, ValueReader, encodeCommand, textIn } from './protocol.ts';

it.each([
  ['+OK', 'OK'],
  ['(123', '123'],
  ['-ERR no', new ErrorReply('ERR no')],
  ['!2;no', new ErrorReply('no')],
  [':-5', -5],
  [',1.5', 1.5],
  ['~2;#t;#f', [true, false]],
  ['*3;_;$-1;*-1', [null, null, null]],
  ['$4;é;', 'é\r\n'],
  ['=6;txt:ab', 'ab'],
  ['>1;*0', [[]]],
  [
    '%2;+a;:1;+b;:2',
    new Map([
      ['a', 1],
      ['b', 2],
    ]),
  ],
  ['|1;+ttl;:9;:3', 3],
])('reads the RESP3 lines %s when their last byte arrives', (lines, value) => {
  const [reader, bytes] = [new ValueReader(), Buffer.from(`${lines};`.replaceAll(';', '\r\n'))];
  expect([...bytes.subarray(0, -1)].flatMap((byte) => reader.take(Buffer.of(byte)))).toEqual([]);
  expect(reader.isEmpty).toBe(false);
  expect(reader.take(bytes.subarray(-1))).toStrictEqual([
    { value, end: bytes.length, isPushed: lines.startsWith('>') },
  ]);
  expect(reader.isEmpty).toBe(true);
});

it('reads encoded and inline commands, wherever the stream is split', () => {
  const bytes = Buffer.concat([
    encodeCommand(['SET', 'é', 'a\r\n']),
    Buffer.from('\n GET  é\r\n*0\r\nPING\n'),
  ]);
  for (let at = 0; at < bytes.length; at += 1) {
    const reader = new CommandReader();
    expect([...reader.take(bytes.subarray(0, at)), ...reader.take(bytes.subarray(at))]).toEqual([
      ['SET', 'é', 'a\r\n'],
      ['GET', 'é'],
      ['PING'],
    ]);
  }
});

it('has a text only for scalars', () => {
  expect(['a', 1, null, undefined, ['a']].map(textIn)).toEqual(['a', '1', '', '', '']);
});
