import { describe, expect, it } from 'vitest';
import type { ClientOutcome } from '../../nodes/raft-cluster/client-state.ts';
import { context } from '../testing/builders.ts';
import { FakeWorld } from '../testing/fake-world.ts';
import { UnservedOperations } from './unserved-operations.ts';
import { SILENT, partial, testCases } from '../testing/checker-cases.ts';

const CLIENT = 3;
const MEMBERS = 3;
const ATTEMPT = 1_000_000;
/** The clients' timeout is longer than any recovery in these tests. */
const CLIENT_TIMEOUT = 100 * ATTEMPT;
const DUE = 20 * ATTEMPT;
/** Twice the time to try every member plus one, by a slow clock. */
const LONG = Math.ceil(2 * 1.1 * (MEMBERS + 1) * ATTEMPT);

const overloaded: ClientOutcome = { kind: 'outcome', status: 'failed', reason: 'OVERLOADED' };
const timedOut: ClientOutcome = { kind: 'outcome', status: 'unknown', reason: 'TIMEOUT' };
const read: ClientOutcome = { kind: 'outcome', status: 'read', index: 2, value: 1 };
const written: ClientOutcome = {
  kind: 'outcome',
  status: 'written',
  index: 2,
  result: { kind: 'put', previous: null },
};

/** Drives one client: gives it operations, and sets their outcomes and times. */
class Books {
  private readonly world = new FakeWorld(MEMBERS, 1);
  private readonly debts: UnservedOperations;
  private asked = 0;

  constructor(more: Partial<typeof context> = {}) {
    const settings = { ...context, clientTimeout: CLIENT_TIMEOUT, clientAttemptTimeout: ATTEMPT, ...more };
    this.debts = new UnservedOperations(settings, this.world, partial({}));
    this.debts.due = DUE;
  }

  /** Gives the client an operation, and returns its id. */
  ask(at: number, op: 'put' | 'get'): number {
    this.world.now = at;
    this.asked += 1;
    this.debts.requests.onRequest(CLIENT, this.asked, partial({ kind: 'operation', op }));
    return this.asked;
  }

  answer(at: number, id: number, outcome: ClientOutcome): this {
    this.world.now = at;
    this.debts.requests.onRespond(CLIENT, id, outcome);
    return this;
  }

  /** Makes the client refuse an operation because its queue is full. */
  refuse(at: number, op: 'put' | 'get'): this {
    return this.answer(at, this.ask(at, op), overloaded);
  }

  /** Makes the network lose one of the client's messages. */
  lose(): this {
    this.debts.onLost(CLIENT, 0);
    return this;
  }

  stop(at: number): this {
    this.world.now = at;
    this.debts.requests.onStop(CLIENT);
    return this;
  }

  get owed(): readonly string[] {
    return this.debts.outstanding().map(({ what }) => what);
  }
}

describe('a client whose queue is full', () => {
  const refusal = 'a fresh put of client1 ended failed (OVERLOADED)';

  it('does not fail the recovery while it is busy with operations from the time of the faults', () => {
    const books = new Books();
    books.ask(DUE - ATTEMPT, 'put');
    expect(books.refuse(DUE + LONG - 1, 'put').owed).toEqual([]);
  });

  it('fails the recovery once nothing has been served for as long as two operations may take', () => {
    const books = new Books();
    books.ask(DUE - ATTEMPT, 'put');
    expect(books.refuse(DUE + LONG, 'put').owed).toEqual([refusal]);
  });

  it('gets more time after any served operation, even an old one, but not after a failed one', () => {
    const after = (outcome: ClientOutcome): readonly string[] => {
      const books = new Books();
      const stale = books.ask(DUE - ATTEMPT, 'get');
      books.ask(DUE - ATTEMPT, 'put');
      return books.answer(DUE + LONG / 2, stale, outcome).refuse(DUE + LONG, 'put').owed;
    };
    expect(after(read)).toEqual([]);
    expect(after(timedOut)).toEqual([refusal]);
  });

  it('gets more time when it has an operation again after being idle', () => {
    for (const free of [
      (books: Books, id: number) => books.answer(DUE, id, timedOut),
      (books: Books) => books.stop(DUE),
    ]) {
      const books = new Books();
      free(books, books.ask(DUE - ATTEMPT, 'put'));
      books.ask(DUE + LONG - 1, 'get');
      expect(books.refuse(DUE + 2 * LONG - 2, 'put').owed).toEqual([]);
      expect(books.refuse(DUE + 2 * LONG - 1, 'put').owed).toEqual([refusal]);
    }
  });

  it('counts as served if another operation of the same kind succeeded', () => {
    const books = new Books();
    const first = books.ask(DUE, 'put');
    books
      .refuse(DUE + LONG, 'put')
      .refuse(DUE + LONG, 'get')
      .answer(DUE + LONG, first, written);
    expect(books.owed).toEqual(['a fresh get of client1 ended failed (OVERLOADED)']);
  });
});

describe('a client whose session was evicted by others', () => {
  const expired: ClientOutcome = { kind: 'outcome', status: 'unknown', reason: 'SESSION_EXPIRED' };

  it('counts as not served, unless the session limit was drawn at random', () => {
    const books = new Books();
    books.answer(DUE + ATTEMPT, books.ask(DUE, 'put'), expired);
    expect(books.owed).toEqual([expect.stringContaining('more clients write than `maxSessions` allows')]);
  });

  it('counts as served with a random session limit, because its write was committed and got a response, even if another one was lost', () => {
    const books = new Books({ drawnTimeouts: true });
    books.answer(DUE + ATTEMPT, books.ask(DUE, 'put'), timedOut);
    expect(books.owed).toEqual(['a fresh put of client1 ended unknown (TIMEOUT)']);
    books.answer(DUE + 2 * ATTEMPT, books.ask(DUE + ATTEMPT, 'put'), expired);
    expect(books.owed).toEqual([]);
  });
});

describe('a client whose operation times out', () => {
  const refusal = 'a fresh get of client1 ended unknown (TIMEOUT)';

  it('counts as not served, unless the network lost too many of its messages at random', () => {
    const books = new Books();
    const id = books.ask(DUE, 'get');
    expect(books.answer(DUE + CLIENT_TIMEOUT, id, timedOut).owed).toEqual([refusal]);
    const once = new Books();
    const late = once.ask(DUE, 'get');
    expect(once.lose().answer(DUE + CLIENT_TIMEOUT, late, timedOut).owed).toEqual([refusal]);
    const unlucky = new Books();
    const lost = unlucky.ask(DUE, 'get');
    for (let i = 0; i < 70; i += 1) unlucky.lose();
    expect(unlucky.answer(DUE + CLIENT_TIMEOUT, lost, timedOut).owed).toEqual([]);
    const brief = new Books();
    const soon = brief.ask(DUE, 'get');
    expect(brief.lose().answer(DUE + 5 * ATTEMPT, soon, timedOut).owed).toEqual([]);
  });

  it('counts as not served if the lost message belonged to an earlier operation', () => {
    const books = new Books();
    books.answer(DUE + 2, books.ask(DUE, 'put'), written).lose();
    const id = books.ask(DUE + 3, 'get');
    expect(books.answer(DUE + CLIENT_TIMEOUT, id, timedOut).owed).toEqual([refusal]);
  });
});

const queueFull = { 'outcome.reason': 'OVERLOADED', took: 1_100_000 };
const unanswered = { answered: 8, took: 1_500_000 };
const keptAway = {
  balancer: {
    fixed: { servers: [0], settings: { mode: 'tcp', rise: 1 } },
    backends: [{ health: 0 }],
    connections: [{ client: 4, server: 0 }],
  },
};

// An attempt and its backoff take 360 ms, a round of attempts takes 500 ms, and a client gives up within 1.5 s.
testCases(
  'applies each exemption up to its limit',
  {
    now: 5,
    op: 'cas',
    lostAt: 0,
    stopped: 0,
    took: 3_959_999,
    answered: 7,
    outcome: { status: 'failed', reason: 'TIMEOUT' },
    balancer: undefined,
  },
  (s, { world, report, lines }) => {
    const unserved = new UnservedOperations(s.context, world, report);
    unserved.due = 5;
    world.node(4).state = s.balancer;
    // The bench has no client, so its balancer is given the operation.
    unserved.requests.onRequest(4, 7, partial({ kind: 'operation', op: s.op }));
    unserved.onLost(1, s.lostAt);
    unserved.requests.onStop(s.stopped);
    world.now += s.took;
    unserved.requests.onRespond(4, s.answered, partial({ kind: 'outcome', ...s.outcome }));
    lines.push(...unserved.outstanding().map(({ what }) => what));
  },
  [
    [
      'ended failed (TIMEOUT)',
      {},
      { took: 1 },
      { op: 'get' },
      { op: 'put' },
      { lostAt: 4, took: 3_960_000 },
      { 'context.clientTimeout': 500_000 },
      { 'context.drawnTimeouts': true },
    ],
    ['(OVERLOADED)', queueFull, { ...queueFull, lostAt: 4 }],
    ['more clients write', { 'outcome.reason': 'STALE_SEQUENCE' }],
    ['never got a response', unanswered],
    [
      SILENT,
      { now: 4 },
      { op: 'transfer' },
      { stopped: 4 },
      { lostAt: 4 },
      { 'context.clientTimeout': 499_999 },
      { ...queueFull, now: 9, took: 1_099_999 },
      { ...unanswered, took: 1_499_999 },
      keptAway,
      { ...unanswered, ...keptAway },
      { 'outcome.reason': 'STALE_SEQUENCE', 'context.drawnTimeouts': true },
      { 'outcome.reason': 'SESSION_EXPIRED', 'context.drawnSessionLimit': true },
    ],
  ],
);
