import { setTimeout as sleep } from 'node:timers/promises';
import { operation } from 'lockstep/assert';
import { dataOf, hosts, outcomeOf, pick, randomBelow, send } from '../api-client.ts';
import { ownDeployment } from '../deployment.ts';

const PATH = '/store/7';
const TIMEOUT_MS = 2000;
const MAX_PAUSE_MS = 600;
/** The pause after a failure, with which a user outlasts an election. */
const BACKOFF_MS = 2000;
const ATTEMPTS_IN_SESSION = 4;

let lastValue = 0;

/** Reads and writes a key that other users share, and records the history for the property `linearizable`. */
export async function useRegister(operations: number): Promise<void> {
  const session = await openSession();
  for (let sequence = 1, count = 0; count < operations; count += 1) {
    await sleep(randomBelow(MAX_PAUSE_MS));
    if (Math.random() < 0.5) await read();
    else if (session === null) await write('', 1);
    else await write(`?${session}&sequence=${sequence++}`, ATTEMPTS_IN_SESSION);
  }
}

/** Returns the query that names a new session, or null without one. `lockstep/raft` has its own sessions. */
async function openSession(): Promise<string | null> {
  if (ownDeployment().role === 'member') return null;
  const response = await send(pick(hosts), 'POST /sessions', { timeout: TIMEOUT_MS });
  if (response.status !== 200) return null;
  const { session, cluster } = dataOf(response);
  return `session=${Number(session)}&cluster=${Number(cluster)}`;
}

async function read(): Promise<void> {
  const started = operation({ kind: 'read' });
  const response = await send(pick(hosts), `GET ${PATH}`, { timeout: TIMEOUT_MS });
  if (response.status === 200) return started.ok(dataOf(response)['value']);
  started.fail();
  await sleep(BACKOFF_MS);
}

async function write(query: string, attempts: number): Promise<void> {
  lastValue += 1;
  const started = operation({ kind: 'write', value: lastValue });
  const options = { body: String(lastValue), timeout: TIMEOUT_MS };
  let isRefused = true;
  for (let attempt = 0; attempt < attempts; attempt += 1) {
    const outcome = outcomeOf(await send(pick(hosts), `PUT ${PATH}${query}`, options));
    if (outcome === 'done') return started.ok();
    isRefused &&= outcome === 'refused';
  }
  if (isRefused) started.fail();
}
