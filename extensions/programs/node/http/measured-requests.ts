import type { ClientRequest, IncomingMessage, ServerResponse } from 'node:http';
import { program } from '../../runtime/current.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { subscribeTo } from '../diagnostics/diagnostics-channel.ts';
import { elapsed } from '../diagnostics/event-loop-load.ts';
import { emitEntry } from '../diagnostics/performance-entries.ts';
import type { Socket } from '../net/socket.ts';

/** The performance entry types that are being measured in each program. */
const measuring = new WeakMap<RunningProgram, Set<string>>();

/** The message that Node publishes on its HTTP diagnostics channels: a request and its response. */
interface Exchange {
  readonly request: ClientRequest & IncomingMessage;
  readonly response: IncomingMessage & ServerResponse;
}

const serverRequestDetail = ({ method, url, headers }: IncomingMessage): object => ({ method, url, headers });
const clientRequestDetail = (request: ClientRequest): object => {
  const { method, protocol, host, path } = request;
  const authority = String(request.getHeader('host') ?? host);
  return { method, url: `${protocol}//${authority}${path}`, headers: request.getHeaders() };
};
const responseDetail = (
  { statusCode, statusMessage }: IncomingMessage | ServerResponse,
  headers: object,
): object => ({
  statusCode,
  statusMessage,
  headers,
});

/**
 * For each performance entry type, the function that starts measuring it. It is called when an observer first
 * requests that type.
 */
const MEASURES: Readonly<Record<string, () => void>> = {
  http() {
    const starts = new WeakMap<object, readonly [time: number, request: object]>();
    const end = (name: string, key: object, responseInfo: object): void => {
      const [start, req] = starts.get(key) ?? [elapsed(), {}];
      emitEntry('http', name, start, { req, res: responseInfo });
    };
    subscribeTo('http.client.request.start', ({ request }: Exchange) =>
      starts.set(request, [elapsed(), clientRequestDetail(request)]),
    );
    subscribeTo('http.server.request.start', ({ request }: Exchange) =>
      starts.set(request, [elapsed(), serverRequestDetail(request)]),
    );
    subscribeTo('http.client.response.finish', ({ request, response }: Exchange) =>
      end('HttpClient', request, responseDetail(response, response.headers)),
    );
    subscribeTo('http.server.response.finish', ({ request, response }: Exchange) =>
      end('HttpRequest', request, responseDetail(response, response.getHeaders())),
    );
  },
  net() {
    subscribeTo('net.client.socket', ({ socket }: { readonly socket: Socket }) => {
      const start = elapsed();
      socket.prependOnceListener('connect', () => {
        const { remoteAddress: host, remotePort: port } = socket;
        if (port !== undefined) emitEntry('net', 'connect', start, { host, port });
      });
    });
  },
};

/** Starts measuring the program's requests for the given entry types. */
export function measureRequests(types: Iterable<string>): void {
  const own = program();
  const known = measuring.get(own) ?? new Set();
  measuring.set(own, known);
  for (const type of types) {
    if (known.has(type)) continue;
    known.add(type);
    MEASURES[type]?.();
  }
}
