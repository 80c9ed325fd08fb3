import { expect, it } from 'vitest';
import { REAL_MACHINE } from '../../../programs/api/sandbox.ts';
import { recordingServer } from '../testing/recording-server.ts';
import { sendCopy } from './send-copy.ts';

it.each([
  [
    { 'accept-encoding': 'gzip', 'x-connection': 'a', expected: 'b' },
    '',
    null,
    ['x-connection: a', 'expected: b'],
  ],
  [{ 'content-length': '9' }, '', null, ['content-length: 0']],
  [{ 'transfer-encoding': 'chunked' }, 'ÿ', '127.1.0.1', ['content-length: 1', 'x-forwarded-for: 127.1.0.1']],
])('sends the headers %j with the body %j from %s', async (headers, body, client, expected) => {
  const { port } = await recordingServer((socket) =>
    socket.once('data', (data) =>
      socket.end(`HTTP/1.0 201 Created\r\nA: b\r\n\r\n${data.toString('latin1')}`),
    ),
  );
  const mark = { token: 't', request: 1, client };
  const response = await sendCopy(
    REAL_MACHINE.connect({ host: '127.0.0.1', port }),
    { method: 'POST', path: '/a 😀?b=%20', headers, body },
    mark,
    new AbortController().signal,
  );
  const lines = [
    'POST /a%20%F0%9F%98%80?b=%20 HTTP/1.1',
    ...expected,
    `x-lockstep-copy: ${JSON.stringify(mark)}`,
    `Host: 127.0.0.1:${port}`,
    'Connection: close',
    '',
    body,
  ];
  expect(response).toEqual({ status: 201, headers: ['A', 'b'], body: lines.join('\r\n') });
});
