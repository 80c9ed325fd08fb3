import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';

/* Executes the steps of a script in several sessions. Each step ends only when all sessions are idle or blocked. */

let url;
let admin = null;
let sessions = new Map();

function open() {
  return new Redis(url, { retryStrategy: null, enableReadyCheck: false }).on('error', () => {});
}

function call(...words) {
  admin ??= open();
  return admin.call(...words);
}

/** Waits until a session has its reply or is blocked, or the server has noticed its disconnect. */
async function settle(session) {
  for (;;) {
    if (!session.isDisconnected && session.outcome !== undefined) return session.outcome;
    const line = await call('CLIENT', 'LIST', 'ID', session.id);
    if (session.isDisconnected ? line === '' : /flags=\w*b/.test(line)) return 'blocked';
    await sleep(1);
  }
}

async function execute(name, command) {
  if (!sessions.has(name)) {
    const client = open();
    sessions.set(name, { client, id: await client.call('CLIENT', 'ID') });
  }
  const session = sessions.get(name);
  if (session.isBlocked) return 'busy';
  session.outcome = undefined;
  session.client.call(...command.split(' ')).then(
    (reply) => (session.outcome = [reply].flat().map(String)),
    ({ message }) => (session.outcome = message),
  );
  const outcome = await settle(session);
  session.isBlocked = outcome === 'blocked';
  return outcome;
}

async function disconnect(name) {
  const session = sessions.get(name);
  if (session === undefined) return 'not connected';
  sessions.delete(name);
  session.isDisconnected = true;
  session.client.stream.destroy();
  await settle(session);
  return session.isBlocked ? 'abandoned' : 'ended';
}

/**
 * Executes one step; `command` is null for a disconnect. Returns its outcome, and those of the blocked
 * commands that it has released.
 */
export async function step(name, command) {
  const outcomes = [await (command === null ? disconnect(name) : execute(name, command))];
  for (const [other, session] of sessions) {
    if (!session.isBlocked || (await settle(session)) === 'blocked') continue;
    session.isBlocked = false;
    outcomes.push({ released: other, outcome: session.outcome });
  }
  return outcomes;
}

export async function begin(address) {
  url = address;
  await call('FLUSHALL');
}

/** Does nothing, because each write is synced before its reply. */
export function beforeCrash() {}

/** Forgets all connections. */
export function afterCrash() {
  for (const client of [admin, ...Array.from(sessions.values(), (each) => each.client)])
    client?.stream?.destroy();
  [admin, sessions] = [null, new Map()];
}

/** Disconnects all sessions, and returns the data of both databases. */
export async function end() {
  for (const name of [...sessions.keys()]) await step(name, null);
  const data = [];
  for (const database of [1, 0]) {
    await call('SELECT', database);
    data.push(await call('MGET', 'count', 'lock'), Math.sign(await call('TTL', 'lock')));
    data.push(await call('LRANGE', 'jobs', 0, -1), await call('LRANGE', 'done', 0, -1));
    data.push(await call('ZRANGE', 'ranks', 0, -1, 'WITHSCORES'));
  }
  return data;
}
