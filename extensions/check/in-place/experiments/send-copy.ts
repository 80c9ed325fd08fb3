import { request as sendRequest } from 'node:http';
import type { Socket } from 'node:net';
import { buffer } from 'node:stream/consumers';
import type { StepRequest } from '../../experiments/flow/step.ts';
import type { WholeResponse } from '../../experiments/lab/lab.ts';
import { COPY_HEADER } from '../../agent/messages/messages.ts';
import type { CopyMark } from '../../agent/messages/messages.ts';

const CLOSED: WholeResponse = { status: 0, headers: [], body: '' };
/** These headers are replaced, so that the response is not compressed and the connection is not reused. */
const REPLACED = /^(?:connection|keep-alive|content-length|transfer-encoding|accept-encoding|expect)$/;

/** Sends the copy of a request to an agent. The response has status 0 if the connection fails, or the signal aborts it. */
export async function sendCopy(
  connection: Promise<Socket>,
  request: StepRequest,
  mark: CopyMark,
  signal: AbortSignal,
): Promise<WholeResponse> {
  const { method, path, body } = request;
  const headers = {
    ...Object.fromEntries(Object.entries(request.headers).filter(([name]) => !REPLACED.test(name))),
    ...((body !== '' || 'content-length' in request.headers) && { 'content-length': String(body.length) }),
    ...(mark.client !== null && { 'x-forwarded-for': mark.client }),
    [COPY_HEADER]: JSON.stringify(mark),
  };
  // An injected request may have characters in its path that HTTP does not allow.
  const escaped = path.replace(/[^!-\u00ff]+/g, encodeURIComponent);
  const socket = await connection.catch(() => null);
  if (socket === null) return CLOSED;
  return new Promise<WholeResponse>((resolve, reject) => {
    const options = {
      host: '127.0.0.1',
      port: socket.remotePort,
      method,
      path: escaped,
      headers,
      signal,
      createConnection: () => socket.setNoDelay(),
      maxHeaderSize: 1 << 20,
    };
    const sent = sendRequest(options, (response) => {
      buffer(response).then(
        (bytes) =>
          resolve({ status: response.statusCode ?? 0, headers: response.rawHeaders, body: bytes.toString() }),
        reject,
      );
    });
    sent.useChunkedEncodingByDefault = false;
    sent.on('error', reject).end(Buffer.from(body, 'latin1'));
  }).catch(() => CLOSED);
}
