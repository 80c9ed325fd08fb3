import { expect, it } from 'vitest';
import { programLabels } from '../../../runtime/labels/labels.ts';
import { END_HEADERS, FRAME, PREFACE, encodeFrame } from './frames.ts';
import { encodeFields } from './header-block.ts';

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
