import { EventEmitter } from 'node:events';
import { Writable } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { collectBody, holdInSocket, holdInjection } from './held-responses.ts';

class RecordingSocket extends Writable {
  readonly sent: string[] = [];

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    this.sent.push(String(chunk));
    done();
  }

  override _final(done: () => void): void {
    this.sent.push('FIN');
    done();
  }
}

it.each([
  ['uncork', ['abc']],
  ['end', ['abc', 'FIN']],
  ['destroy', []],
] as const)('holds back the writes to a socket, and after %s() releases %j', async (last, sent) => {
  const socket = new RecordingSocket();
  const release = holdInSocket({ req: { socket } });
  socket.write('a');
  socket.cork();
  for (const text of 'bc') socket.write(text);
  socket[last]();
  await nextTurn();
  expect(socket.sent).toEqual([]);
  release();
  expect(socket.sent).toEqual(sent);
});

it.each([
  ['timeout', true, false],
  ['timeout', false, true],
  ['drain', true, true],
])('passes on the event %s (the response has ended: %s): %s', (event, writableEnded, isPassed) => {
  const socket = new RecordingSocket().on(event, () => undefined);
  holdInSocket({ req: { socket }, writableEnded });
  expect(socket.emit(event)).toBe(isPassed);
});

it("delays the injector's listeners until the release, but not the application's", () => {
  const calls: string[] = [];
  const response = new EventEmitter();
  for (const event of ['finish', 'close']) response.on(event, () => calls.push(event));
  const release = holdInjection(response);
  response.on('finish', () => calls.push('application')).emit('finish');
  release();
  response.emit('close');
  expect(calls).toEqual(['application', 'finish', 'close']);
});

it('collects each part of a body once, up to 1 MiB', () => {
  const response = { write: (_text: string) => true, end: (text: string) => response.write(text) };
  const written = vi.fn();
  const body = collectBody(response, written);
  response.write('a');
  expect(written).toHaveBeenCalledOnce();
  response.end('b');
  expect(body()).toBe('ab');
  for (const text of ['c'.repeat(2 ** 20 - 3), 'd', 'e']) response.write(text);
  expect(body().slice(-2)).toBe('cd');
});
