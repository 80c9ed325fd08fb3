import { createServer } from 'node:http';
import type { IncomingMessage } from 'node:http';

/** An HTTP lock service with leases. It writes each grant to a remote ledger before responding. */

const LEASE_MS = 2000;
const { PORT = '8080', LEDGER = 'http://ledger:8080', RECHECKS = 'no' } = process.env;

interface Lease {
  readonly client: string;
  readonly until: number;
}

let lease: Lease | null = null;

/** The server forgets leases when it restarts, so it grants none until any earlier one has expired. */
const opensAt = Date.now() + LEASE_MS;

function isFree(client: string): boolean {
  return lease === null || lease.client === client || lease.until <= Date.now();
}

async function record(client: string): Promise<boolean> {
  const signal = AbortSignal.timeout(3 * LEASE_MS);
  const answer = await fetch(`${LEDGER}/entries`, { method: 'POST', body: client, signal });
  return answer.ok;
}

/** Grants the lock, or extends the lease of the client that holds it. */
async function acquire(client: string): Promise<Lease | null> {
  if (Date.now() < opensAt || !isFree(client)) return null;
  const before = lease;
  // Reserve the lock, so that no other client can get it during the ledger write …
  const mine = { client, until: Date.now() + LEASE_MS };
  lease = mine;
  if (!(await record(client).catch(() => false))) {
    if (lease === mine) lease = before;
    return null;
  }
  // … unless the write outlasts the lease. Another client may then hold the lock.
  if (RECHECKS === 'yes' && lease !== mine) return null;
  lease = { client, until: Date.now() + LEASE_MS };
  return lease;
}

function release(client: string): void {
  if (lease?.client === client) lease = null;
}

async function textOf(request: IncomingMessage): Promise<string> {
  let text = '';
  for await (const chunk of request) text += String(chunk);
  return text;
}

/** Handles a request. Returns the granted lease, or null for a refusal or a release. */
async function answer(request: IncomingMessage): Promise<Lease | null> {
  const client = await textOf(request);
  if (request.url === '/acquire') return acquire(client);
  release(client);
  return null;
}

const server = createServer((request, response) => {
  answer(request).then(
    (granted) => {
      response.end(JSON.stringify(granted));
    },
    // The client has disconnected.
    () => response.destroy(),
  );
});

server.listen(Number(PORT));
