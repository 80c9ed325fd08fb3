import { describe, expect, it } from 'vitest';
import type { ClientOutcome } from '../../../nodes/raft-cluster/client-state.ts';
import { FakeWorld } from '../../../properties/testing/fake-world.ts';
import { OpenRequests } from '../../../properties/tracking/open-requests.ts';
import { ClientAttempts } from './client-attempts.ts';

const read: ClientOutcome = { kind: 'outcome', status: 'read', index: 2, value: 1 };
const [timeout, full]: readonly ClientOutcome[] = [
  { kind: 'outcome', status: 'unknown', reason: 'TIMEOUT' },
  { kind: 'outcome', status: 'failed', reason: 'OVERLOADED' },
];

const CLIENT = 3;

function setUp() {
  const world = new FakeWorld(CLIENT, 1);
  return { attempts: new ClientAttempts(world), requests: OpenRequests.of(world, {}) };
}

/** Runs writes of one client with the given outcomes. Null stands for no response. */
function attemptsWith(...outcomes: readonly (ClientOutcome | null | undefined)[]): ClientAttempts {
  const { attempts, requests } = setUp();
  outcomes.forEach((outcome, id) => {
    requests.onRequest(CLIENT, id, { kind: 'operation', op: 'put', key: 0, value: 1 });
    if (outcome) requests.onRespond(CLIENT, id, outcome);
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
    const { attempts, requests } = setUp();
    requests.onRequest(CLIENT, 1, { kind: 'operation', op: 'get', key: 0 });
    requests.onStop(CLIENT);
    expect(attempts.unserved(true)).toBeNull();
  });

  it('exclude an operator’s requests', () => {
    const { attempts, requests } = setUp();
    requests.onRequest(CLIENT, 1, { kind: 'operation', op: 'transfer', target: null });
    expect(attempts.unserved(true)).toBeNull();
    expect(attempts.attempts).toBeNull();
  });
});
