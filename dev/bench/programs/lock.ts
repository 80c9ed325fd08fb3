import type { IncomingMessage, ServerResponse } from 'node:http';

/** A lock with leases, as small as a service can be. */

const LEASE_MS = 2000;

/** A client asks so often. */
export const INTERVAL_MS = 150;

let holder = '';
let until = 0;

function acquires(client: string): boolean {
  if (holder !== client && until > Date.now()) return false;
  holder = client;
  until = Date.now() + LEASE_MS;
  return true;
}

/** Answers a request to the service. */
export function answer(request: IncomingMessage, response: ServerResponse): void {
  let client = '';
  request.on('data', (chunk: Buffer) => {
    client += chunk.toString();
  });
  request.on('end', () => {
    if (request.url === '/acquire') response.end(String(acquires(client)));
    else {
      if (holder === client) until = 0;
      response.end();
    }
  });
}

/** A client, which acquires and releases the lock in turn: each call makes a request. */
export function clientOf(server: string, name: string): () => Promise<string> {
  let wantsLock = true;
  return () => {
    const path = wantsLock ? 'acquire' : 'release';
    wantsLock = !wantsLock;
    return fetch(`http://${server}/${path}`, { method: 'POST', body: name }).then((response) =>
      response.text(),
    );
  };
}
