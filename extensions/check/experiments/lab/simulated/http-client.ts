import type { NodeIndex } from '../../../../../sim/index.ts';
import { ClientConnection } from '../../../../programs/node/http/client/client-connection.ts';
import type { Kernel } from '../../../../programs/runtime/kernel.ts';
import type { StepRequest } from '../../flow/step.ts';
import type { WholeResponse } from '../lab.ts';

/** The node and port on which a service listens. */
export interface Endpoint {
  readonly node: NodeIndex;
  readonly port: number;
}

/** The values of a response's `Set-Cookie` headers. */
export function setCookieHeaders({ headers }: WholeResponse): readonly string[] {
  return headers.filter((_, at) => at % 2 === 1 && headers[at - 1]?.toLowerCase() === 'set-cookie');
}

const CLOSED: WholeResponse = { status: 0, headers: [], body: '' };
/**
 * Matches the headers that are not copied, so that the response is not compressed and the connection is not
 * reused.
 */
const REPLACED = /^(?:host|connection|content-length|transfer-encoding|accept-encoding|expect)$/;

/** Sends a request as it is, on a new connection. Returns a function that closes the connection. */
export function sendRequest(
  kernel: Kernel,
  { node, port }: Endpoint,
  { method, path, host = `localhost:${port}`, headers, body }: StepRequest,
  done: (response: WholeResponse) => void,
): () => void {
  const lines = Object.entries(headers)
    .filter(([name]) => !REPLACED.test(name))
    .flatMap(([name, values]) => [values].flat().map((value) => `${name}: ${value}`));
  const length =
    body === '' && /^(?:GET|HEAD|DELETE)$/.test(method) ? [] : [`content-length: ${body.length}`];
  const head = [`${method} ${path} HTTP/1.1`, `host: ${host}`, ...lines, ...length, 'connection: close'];
  const connection = new ClientConnection(
    { release: (used) => used.close(), onClosed() {}, failure: (code) => new Error(code) },
    kernel.ports.connect(node, port),
  );
  connection.send({
    method,
    bytes: `${head.join('\r\n')}\r\n\r\n${body}`,
    onResponse(response) {
      response.body.whole().then(
        (bytes) => done({ status: response.status, headers: response.headers, body: bytes.toString() }),
        () => done(CLOSED),
      );
    },
    failed: () => done(CLOSED),
    ended() {},
  });
  return () => connection.close();
}
