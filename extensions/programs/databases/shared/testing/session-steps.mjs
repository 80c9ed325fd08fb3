import { setTimeout as sleep } from 'node:timers/promises';

/**
 * Executes the steps of a script in several sessions of an SQL server. The result must not depend on timing, so each step ends only
 * when all sessions are idle or blocked, and at most one session is ever blocked.
 *
 * - `open()` connects a session's client.
 * - `outcomeOf(client, sql)` executes a statement, and never rejects.
 * - `lockTimeout(mayWait)` is the statement that sets how long a session waits for a lock.
 * - `stateOf(client)` asks the server whether a session is `'blocked'`, `'ended'` or `'running'`.
 */
export function sessionSteps({ open, outcomeOf, lockTimeout, stateOf }) {
  const sessions = new Map();
  /** The session whose statement is unfinished. Its client may have disconnected. */
  let blocked = null;

  /** Waits until a session has finished, or is blocked. Returns whether it has finished. */
  async function settle(session) {
    for (;;) {
      if (!session.isDisconnected && session.outcome !== undefined) return true;
      const state = await stateOf(session.client);
      if (state !== 'running') return state === 'ended';
      await sleep(2);
    }
  }

  async function execute(name, sql) {
    if (!sessions.has(name)) sessions.set(name, { client: await open() });
    const session = sessions.get(name);
    if (session === blocked) return 'busy';
    await outcomeOf(session.client, lockTimeout(blocked === null));
    session.outcome = undefined;
    const done = outcomeOf(session.client, sql).then((outcome) => (session.outcome = outcome));
    if (blocked !== null || (await settle(session))) return done;
    blocked = session;
    return 'blocked';
  }

  async function disconnect(name) {
    const session = sessions.get(name);
    if (session === undefined) return 'not connected';
    sessions.delete(name);
    session.isDisconnected = true;
    session.client.connection.stream.destroy();
    // Give the server time to end the blocked statement, if it does so.
    if (session === blocked) await sleep(50);
    return (await settle(session)) ? 'ended' : 'still blocked';
  }

  /**
   * Executes one step; `sql` is null for a disconnect. Returns its outcome, and that of a blocked statement
   * that it has released.
   */
  async function step(name, sql) {
    const outcome = await (sql === null ? disconnect(name) : execute(name, sql));
    if (blocked === null || !(await settle(blocked))) return [outcome];
    const released = blocked.isDisconnected ? 'ended' : blocked.outcome;
    blocked = null;
    return [outcome, released];
  }

  async function disconnectAll() {
    for (const name of [...sessions.keys()]) await step(name, null);
  }

  /** Drops all connections without asking the server. */
  function forget() {
    for (const { client } of sessions.values()) client.connection.stream.destroy();
    sessions.clear();
    blocked = null;
  }

  return { step, disconnectAll, forget };
}
