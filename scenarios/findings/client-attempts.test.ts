import { describe, expect, it } from 'vitest';
import type { ClientOutcome } from '../raft-cluster/client-state.ts';
import { ClientAttempts } from './client-attempts.ts';

const read: ClientOutcome = { kind: 'outcome', status: 'read', index: 2, value: 1 };
const [timeout, full]: readonly ClientOutcome[] = [
  { kind: 'outcome', status: 'unknown', reason: 'TIMEOUT' },
  { kind: 'outcome', status: 'failed', reason: 'OVERLOADED' },
];

/** Runs writes of one client with the given outcomes. Null stands for no response. */
function attemptsWith(...outcomes: readonly (ClientOutcome | null | undefined)[]): ClientAttempts {
  const attempts = new ClientAttempts();
  outcomes.forEach((outcome, id) => {
    attempts.onRequest(9, id, { kind: 'operation', op: 'put', key: 0, value: 1 }, -1);
    if (outcome) attempts.onRespond(9, id, outcome);
  });
  return attempts;
}

describe("the clients' unserved operations in a run's findings", () => {
  it('are reported with the most frequent reason, and with the number of writes that may have taken effect', () => {
    const attempts = attemptsWith(read, timeout, full, full);
    expect(attempts.unserved(true)).toEqual({
      asked: 4,
      unserved: 3,
      reason: 'CLIENT_QUEUE_FULL',
      times: 2,
      unknownWrites: 1,
    });
    expect(attempts.attempts).toMatchObject({ kind: 'operations', tried: 4, succeeded: 1 });
    expect(attemptsWith(read).unserved(true)).toBeNull();
  });

  it('include those without a response, unless a violation ended the run', () => {
    expect(attemptsWith(read, null).unserved(true)).toMatchObject({ asked: 2, reason: 'NO_ANSWER' });
    expect(attemptsWith(read, null).unserved(false)).toBeNull();
  });

  it('exclude those of a client that goes down', () => {
    const attempts = attemptsWith(null);
    attempts.onStop(9);
    expect(attempts.unserved(true)).toBeNull();
  });

  it('exclude an operator’s requests', () => {
    const attempts = new ClientAttempts();
    attempts.onRequest(1, 1, { kind: 'operation', op: 'transfer', target: null }, -1);
    expect(attempts.unserved(true)).toBeNull();
    expect(attempts.attempts).toBeNull();
  });
});
