import type { IncomingMessage, ServerResponse } from 'node:http';

/** A minimal lock service with leases. */

const LEASE_MS = 2000;

/** The interval between a client's requests, in milliseconds. */
export const INTERVAL_MS = 150;

let holder = '';
let until = 0;

function tryAcquire(client: string): boolean {
  if (holder !== client && until > Date.now()) return false;
  holder = client;
  until = Date.now() + LEASE_MS;
  return true;
}

/** Handles a request to the lock service. */
export function handleRequest(request: IncomingMessage, response: ServerResponse): void {
  let client = '';
  request.on('data', (chunk: Buffer) => {
    client += chunk.toString();
  });
  request.on('end', () => {
    if (request.url === '/acquire') response.end(String(tryAcquire(client)));
    else {
      if (holder === client) until = 0;
      response.end();
    }
  });
}

/** Returns a client function. Each call sends one request, alternately to acquire and to release the lock. */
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
