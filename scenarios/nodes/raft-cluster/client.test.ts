import { describe, expect, it } from 'vitest';
import type { Input, Outbox } from '../../../sim/index.ts';
import type { ClientOperation, ClientState } from './client-state.ts';
import { clientProcess } from './client.ts';
import { asClient } from './types.ts';
import type { ClusterTypes } from './types.ts';

const put: ClientOperation = { kind: 'operation', op: 'put', key: 1, value: 7 };
const get: ClientOperation = { kind: 'operation', op: 'get', key: 1 };

/** A test harness for a client with three servers. It records all effects. */
function standing(patience = 1_000_000) {
  const done: string[] = [];
  const out: Outbox<ClusterTypes> = {
    send: (to, message) => done.push(`→${String(to)} ${JSON.stringify(message)}`),
    save: () => done.push('save'),
    setTimer: (timer, min, max) => done.push(`timer ${String(timer)} ${String(min)}..${String(max)}`),
    clearTimer: () => undefined,
    respond: (id, body) => done.push(`respond ${String(id)} ${JSON.stringify(body)}`),
    note: () => done.push('note'),
    halt: () => done.push('halt'),
  };
  const process = clientProcess({
    servers: [0, 1, 2],
    attemptTimeout: 100,
    backoff: [10, 20],
    patience,
    maxQueue: 2,
  });
  let state: ClusterTypes['State'] = process.start(9, { kind: 'blank' }, 3, 0, out);
  return {
    client(): ClientState {
      const client = asClient(state);
      if (client === undefined) throw new Error('not a client');
      return client;
    },
    /** Takes one step and returns its effects. */
    step(input: Input<ClusterTypes>, now = 0): string[] {
      done.length = 0;
      state = process.step(state, input, now, out);
      return [...done];
    },
  };
}

const ask = (id: number, body: ClientOperation): Input<ClusterTypes> => ({ kind: 'request', id, body });
const from = (server: number, message: ClusterTypes['Message']): Input<ClusterTypes> => ({
  kind: 'receive',
  from: server,
  message,
});
const notLeader = (tag: number, leader: number | null): ClusterTypes['Message'] => ({
  kind: 'refused',
  tag,
  reason: 'NOT_LEADER',
  leader,
});

describe('a client (dissertation, 6.2 and 6.3)', () => {
  it('opens a session before its first write, then numbers its commands', () => {
    const setup = standing();
    expect(setup.step(ask(1, put))).toEqual([
      '→0 {"kind":"open-session","tag":1,"client":3}',
      'timer 0 100..100',
    ]);
    const sent = setup.step(from(0, { kind: 'session', tag: 1, session: 5 }));
    expect(sent[0]).toBe(
      '→0 {"kind":"command","tag":2,"session":5,"sequence":1,"command":{"kind":"put","key":1,"value":7}}',
    );
    const result = { kind: 'put', previous: null } as const;
    expect(setup.step(from(0, { kind: 'result', tag: 2, index: 6, result }))).toEqual([
      'respond 1 {"kind":"outcome","status":"written","index":6,"result":{"kind":"put","previous":null}}',
    ]);
    expect(setup.step(ask(2, put))[0]).toContain('"sequence":2');
  });

  it('follows the hint to the leader at once', () => {
    const setup = standing();
    expect(setup.step(ask(1, get))[0]).toContain('→0');
    expect(setup.step(from(0, notLeader(1, 2)))[0]).toBe(
      '→2 {"kind":"read","tag":1,"query":{"kind":"get","key":1}}',
    );
  });

  it('backs off before it tries the next server if no leader is known', () => {
    const setup = standing();
    setup.step(ask(1, get));
    expect(setup.step(from(0, notLeader(1, null)))).toEqual(['timer 1 10..20']);
    expect(setup.step({ kind: 'timer', timer: 1 })[0]).toContain('→1');
  });

  it('retries at the next server with the same session and sequence number if there is no response', () => {
    const setup = standing();
    setup.step(ask(1, put));
    const first = setup.step(from(0, { kind: 'session', tag: 1, session: 5 }))[0];
    const second = setup.step({ kind: 'timer', timer: 0 }, 100)[0];
    expect(second).toBe(first?.replace('→0', '→1'));
  });

  it('ignores a response to an earlier request', () => {
    const setup = standing();
    setup.step(ask(1, get));
    expect(setup.step(from(0, { kind: 'answer', tag: 7, index: 3, answer: 1 }))).toEqual([]);
    expect(setup.client().phase).toBe('asking');
  });

  it('reports a write as unknown after its timeout, and continues with the next operation', () => {
    const setup = standing(150);
    setup.step(ask(1, put));
    setup.step(from(0, { kind: 'session', tag: 1, session: 5 }));
    setup.step(ask(2, get), 90);
    setup.step({ kind: 'timer', timer: 0 }, 100);
    const given = setup.step({ kind: 'timer', timer: 0 }, 200);
    expect(given[0]).toBe('respond 1 {"kind":"outcome","status":"unknown","reason":"TIMEOUT"}');
    expect(setup.client().operations.map((pending) => pending.request)).toEqual([2]);
  });

  it('reports a write that was never sent as failed', () => {
    const setup = standing(50);
    setup.step(ask(1, put));
    expect(setup.step({ kind: 'timer', timer: 0 }, 100)).toEqual([
      'respond 1 {"kind":"outcome","status":"failed","reason":"TIMEOUT"}',
    ]);
  });

  it('opens a new session after expiry, and reports the command as unknown without resending it, because a copy may have been applied', () => {
    const setup = standing();
    setup.step(ask(1, put));
    setup.step(from(0, { kind: 'session', tag: 1, session: 5 }));
    const expired: ClusterTypes['Message'] = {
      kind: 'refused',
      tag: 2,
      reason: 'SESSION_EXPIRED',
      leader: null,
    };
    expect(setup.step(from(0, expired))).toEqual([
      'respond 1 {"kind":"outcome","status":"unknown","reason":"SESSION_EXPIRED"}',
    ]);
    expect(setup.client().session).toBe(0);
  });

  it('retries with the same sequence number after its load balancer has closed the connection or has no server', () => {
    for (const reason of ['CLOSED', 'NO_SERVER'] as const) {
      const setup = standing();
      setup.step(ask(1, put));
      const first = setup.step(from(0, { kind: 'session', tag: 1, session: 5 }))[0];
      expect(setup.step(from(0, { kind: 'balancer-refusal', tag: 1, reason }))).toEqual([]);
      expect(setup.step(from(0, { kind: 'balancer-refusal', tag: 2, reason }))).toEqual(['timer 1 10..20']);
      expect(setup.step({ kind: 'timer', timer: 1 })[0]).toBe(first);
    }
  });

  it("sends an operator's actions in order and before the queued reads, although the queue is full and they are overdue", () => {
    const setup = standing(50);
    setup.step(ask(1, get));
    setup.step(ask(2, get));
    for (const id of [3, 4]) setup.step(ask(id, { kind: 'operation', op: 'transfer', target: id }));
    expect(setup.client().operations.map(({ request }) => request)).toEqual([1, 3, 4, 2]);
    expect(setup.step({ kind: 'timer', timer: 0 }, 100)[1]).toMatch(/"transfer".*"target":3/);
    expect(setup.step({ kind: 'timer', timer: 0 }, 200)[1]).toMatch(/"transfer".*"target":4/);
  });

  it('refuses operations beyond its queue', () => {
    const setup = standing();
    setup.step(ask(1, get));
    setup.step(ask(2, get));
    expect(setup.step(ask(3, get))).toEqual([
      'respond 3 {"kind":"outcome","status":"failed","reason":"OVERLOADED"}',
    ]);
  });
});

describe('a client with a pending operation', () => {
  const operated = (code: string, tag = 1) =>
    from(0, { kind: 'operated', tag, outcome: { kind: 'refused', refusal: { code } } } as never);

  function pending(operation: ClientOperation = { kind: 'operation', op: 'transfer', target: null }) {
    const setup = standing(100);
    setup.step(ask(1, operation), 50);
    return setup;
  }

  it.each([
    ['TIMEOUT', 'unknown'],
    ['NO_LEADER', 'unknown'],
    ['NOT_CAUGHT_UP', 'failed'],
  ])("reports a controller's %s as %s, and ignores what follows", (reason, status) => {
    const setup = pending();
    expect(setup.step(operated(reason))).toEqual([
      `respond 1 ${JSON.stringify({ kind: 'outcome', status, reason })}`,
    ]);
    const idle = setup.client();
    for (const late of [
      operated(reason),
      from(0, { kind: 'balancer-refusal', tag: 1, reason: 'CLOSED' }),
      from(0, { kind: 'transferred', tag: 1 }),
      { kind: 'timer', timer: 0 } as const,
    ]) {
      expect(setup.step(late)).toEqual([]);
      expect(setup.client()).toBe(idle);
    }
  });

  it('ignores inputs that do not belong to it', () => {
    for (const input of [
      operated('TIMEOUT', 2),
      from(0, { kind: 'session', tag: 1, session: 5 }),
      from(0, { kind: 'connected', tag: 1 }),
      { kind: 'request', id: 2, body: { kind: 'init' } } as const,
    ])
      expect(pending().step(input)).toEqual([]);
  });

  it('gives up exactly at its timeout', () => {
    expect(pending(get).step({ kind: 'timer', timer: 0 }, 149)[0]).toMatch('→1');
    expect(pending(get).step({ kind: 'timer', timer: 0 }, 150)[0]).toMatch('TIMEOUT');
  });

  it('follows a hint only to another known server', () => {
    for (const leader of [0, 7]) {
      const setup = pending();
      expect(setup.step(from(0, notLeader(1, leader)))).toEqual(['timer 1 10..20']);
      expect(setup.step(from(1, notLeader(1, 0)))[0]).toMatch('→0');
    }
  });
});
