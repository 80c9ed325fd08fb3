import { expect, it } from 'vitest';
import { splitLogEntries, readableLine } from './log-lines.ts';

const stack = 'Error: no stock\n    at order (shop.ts:3:9)';
const pino = JSON.stringify({ level: 50, time: 1, err: { message: 'no stock', stack }, msg: 'order failed' });
const winston = JSON.stringify({ level: 'error', message: 'order failed no stock', stack });
const usual = JSON.stringify({ level: 30, msg: 'request completed' });

it('takes the level of a JSON log line from the line, and that of any other line from its stream', () => {
  expect(splitLogEntries([pino, usual, winston].join('\n'), 'info')).toEqual([
    ['error', pino],
    ['info', usual],
    ['error', winston],
  ]);
  expect(splitLogEntries('{"id":1}', 'error')).toEqual([['error', '{"id":1}']]);
});

it('shows a JSON log line as its level, message and error', () => {
  expect([pino, winston].map(readableLine)).toEqual(new Array(2).fill(`error: order failed: ${stack}`));
  expect(readableLine(usual)).toBe('info: request completed');
  for (const other of ['{"level":3,"floor":2}', '{"level":50,"msg":"cut', 'plain'])
    expect(readableLine(other)).toBe(other);
});

it("strips a logger's colour codes from a line", () => {
  expect(readableLine('\u{1b}[31merror\u{1b}[39m: the store is gone')).toBe('error: the store is gone');
});

it.each([
  [{ level: 'WARN', msg: 'gone', err: 'gone' }, 'warn: gone'],
  [{ level: 60, msg: 'a: b failed: gone', error: { message: 'gone' } }, 'fatal: a: b failed: gone'],
  [{ level: 10, msg: 'gone again', err: 'gone' }, 'trace: gone again: gone'],
  [{ level: 30, msg: 1 }, '{"level":30,"msg":1}'],
  [{ msg: 'a' }, '{"msg":"a"}'],
])('shows the entry %j as %s', (entry, expected) => {
  expect(readableLine(JSON.stringify(entry))).toBe(expected);
});

it('does not split a text that only quotes JSON', () => {
  const text = `got ${pino}\n${usual}`;
  expect(splitLogEntries(text, 'warn')).toEqual([['warn', text]]);
});
