import { beforeEach, expect, it } from 'vitest';
import { useSecretsOf } from '../../../../../platform/secrets/secrets.ts';
import { programLabels } from '../../../runtime/labels/labels.ts';
import { formatFrames } from './format-frames.ts';
import { END_HEADERS, FRAME, PREFACE, encodeFrame } from './frames.ts';
import { encodeFields } from './header-block.ts';

// Labels hide the secrets of the programs that earlier files of this worker have loaded.
beforeEach(() => useSecretsOf(import.meta.dirname));

function wordsOf(...parts: readonly Buffer[]): string | undefined {
  const data = Buffer.concat(parts).toString('latin1');
  return programLabels.message?.({
    kind: 'data',
    connection: '1',
    to: 'server',
    received: 0,
    room: 0,
    at: 0,
    data,
  });
}

const frame = (type: number, payload: Buffer): Buffer =>
  encodeFrame({ type, flags: END_HEADERS, stream: 1, payload });

function headers(fields: Readonly<Record<string, string>>): Buffer {
  const list = Object.entries(fields).map(([name, value]) => ({ name, value, isSensitive: false }));
  return frame(FRAME.headers, encodeFields(list));
}

it('describes HTTP/2 traffic readably in reports', () => {
  const settings = frame(FRAME.settings, Buffer.alloc(0));
  const request = headers({ ':method': 'POST', ':path': '/Orders/Add' });
  const message = frame(FRAME.data, Buffer.from('\0\0\0\0\u0005hello'));
  expect(wordsOf(PREFACE, settings)).toBe('settings');
  expect(wordsOf(PREFACE, settings, request, message)).toBe('POST /Orders/Add, hello');
  expect(wordsOf(frame(FRAME.data, Buffer.from([8, 1])))).toBe('2 bytes');
  expect(
    wordsOf(headers({ ':status': '200' }), headers({ 'grpc-status': '5', 'grpc-message': 'no order' })),
  ).toBe('200 OK, gRPC status 5 no order');
  expect(wordsOf(Buffer.from('\0\0\0\u0005hello'))).toBe('9 bytes "…hello"');
});

const data = (text: string, more = {}): Buffer =>
  encodeFrame({ type: FRAME.data, flags: 0, stream: 1, payload: Buffer.from(text), ...more });
const zeros = (type: number, length: number): Buffer => frame(type, Buffer.alloc(length));

it.each<[string | null, ...Buffer[]]>([
  ['a ping, a window update', zeros(FRAME.ping, 8), zeros(FRAME.windowUpdate, 4), zeros(FRAME.ping, 8)],
  ['a stream reset, a disconnect', zeros(FRAME.reset, 4), zeros(FRAME.goaway, 8)],
  ['the end of a message', data('')],
  ['compressed headers', frame(FRAME.headers, Buffer.of(0xbe))],
  ['CONNECT, 299, gRPC status 0', headers({ ':method': 'CONNECT', ':status': '299', 'grpc-status': '0' })],
  ['plain text', data('plain text', { flags: 0x2f, stream: 2 ** 24 - 1 })],
  ['1 bytes', data('\0\0\0\0\u0001\0')],
  [null],
  [null, data('a'), zeros(99, 0)],
  [null, data('a', { flags: 0x30 })],
  [null, data('a', { stream: 2 ** 24 })],
  [null, zeros(FRAME.data, 16_385)],
  [null, zeros(FRAME.goaway, 7)],
  [null, zeros(FRAME.settings, 7)],
  [null, zeros(FRAME.ping, 7)],
])('summarizes the frames of case %# as %j', (summary, ...frames) => {
  expect(formatFrames(Buffer.concat(frames))).toBe(summary);
});
