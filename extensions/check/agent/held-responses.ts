import type { ServerResponse } from 'node:http';
import { bytesOf, patch } from './patch.ts';

/** Keeps a response from its client, while the application believes that it has been sent. Returns the function that releases it. */
export type Hold = (response: ServerResponse) => () => void;

type Callback = () => void;

/** Holds a response by buffering the writes to its socket. */
export const holdInSocket: Hold = (response) => {
  const { socket } = response.req;
  const chunks: Buffer[] = [];
  let finish: Callback | null = null;
  const replacements = {
    _write(chunk: unknown, encoding: string, done: Callback): void {
      chunks.push(bytesOf([chunk, encoding]));
      done();
    },
    _writev(list: readonly { readonly chunk: unknown; readonly encoding: string }[], done: Callback): void {
      chunks.push(...list.map(({ chunk, encoding }) => bytesOf([chunk, encoding])));
      done();
    },
    _final(done: Callback): void {
      finish = done;
    },
    // The keep-alive timeout of the server would close the connection.
    emit: (event: string, ...args: unknown[]): boolean =>
      event === 'timeout' && response.writableEnded ? false : emit(event, ...args),
  };
  const emit = socket.emit.bind(socket) as (event: string, ...args: unknown[]) => boolean;
  Object.assign(socket, replacements);
  return () => {
    for (const name of Object.keys(replacements)) Reflect.deleteProperty(socket, name);
    if (socket.destroyed) return;
    socket._write(Buffer.concat(chunks), 'buffer' as BufferEncoding, () => {
      if (finish !== null) socket._final(finish);
    });
  };
};

/** Holds the response to an injected request, by delaying the listeners that the injecting library has added to it. */
export const holdInjection: Hold = (response) => {
  let delayed: Callback[] | null = [];
  for (const event of ['finish', 'close'])
    for (const listener of response.listeners(event) as Callback[]) {
      const call = (): void => listener.call(response);
      response.off(event, listener).once(event, () => (delayed === null ? call() : delayed.push(call)));
    }
  return () => {
    const calls = delayed ?? [];
    delayed = null;
    for (const call of calls) call();
  };
};

/** Only this much of a body is collected. That is enough to see whether a response with status 200 reports errors. */
const MAX_BODY_BYTES = 1 << 20;

/** Collects the body of a response, and calls `written` whenever a part of it is written. */
export function collectBody(response: ServerResponse, written: () => void): () => string {
  const chunks: Buffer[] = [];
  let length = 0;
  let depth = 0;
  for (const name of ['write', 'end'])
    patch(response, name, (_self, args, original) => {
      // The `end` of an injected response calls its `write`.
      if (depth === 0 && length < MAX_BODY_BYTES)
        length += chunks[chunks.push(bytesOf(args)) - 1]?.length ?? 0;
      written();
      depth += 1;
      try {
        return original(...args);
      } finally {
        depth -= 1;
      }
    });
  return () => Buffer.concat(chunks).toString();
}
