import { describe, expect, it } from 'vitest';
import type { ClusterTypes } from '../../../../nodes/raft-cluster/types.ts';
import type { ClusterEntry } from '../../../cluster.ts';
import { MonitorFixture } from '../../../testing/monitor-fixture.ts';
import {
  configure,
  context,
  withLeaderRole,
  noop,
  openSession,
  options,
  peer,
  put,
  voters,
  withImage,
} from '../../../testing/builders.ts';
import { append, commit, elect, renew, stateOf, write } from '../../../testing/election.ts';
import { raftSafety } from '../raft-safety.ts';

function committed(...entries: ClusterEntry[]): MonitorFixture {
  const b = new MonitorFixture(raftSafety(context)).startAll();
  for (const node of [0, 1, 2]) write(b, node, ...entries);
  b.step(0, { ...stateOf(b, 0), commit: 1 + entries.length });
  return b;
}

const command = (sequence: number, value: number, session = 2): ClusterTypes['Request'] => ({
  kind: 'command',
  tag: 1,
  session,
  sequence,
  command: { kind: 'put', key: 1, value },
});
const result = (index: number, previous: number | null): ClusterTypes['Response'] => ({
  kind: 'result',
  tag: 1,
  index,
  result: { kind: 'put', previous },
});
const read: ClusterTypes['Request'] = { kind: 'read', tag: 1, query: { kind: 'get', key: 1 } };
const answer = (index: number): ClusterTypes['Response'] => {
  return { kind: 'answer', tag: 1, index, answer: index < 3 ? null : 7 };
};

describe('the property acknowledged-is-durable', () => {
  const written = (): MonitorFixture => committed(openSession(1), put(1, 1, 7));

  it('passes if a write is committed at the reported index with the reported result', () => {
    const b = written();
    b.respond(0, b.request(0, command(1, 7)), result(3, null));
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('acknowledged-is-durable')).toBe(1);
  });

  it('fails if an acknowledged write is not committed, or a different entry is', () => {
    for (const [request, response] of [
      [command(1, 7), result(4, null)],
      [command(2, 7), result(3, null)],
      [command(1, 7), result(2, null)],
    ] as const) {
      const b = written();
      b.respond(0, b.request(0, request), response);
      expect(b.violated).toEqual(['acknowledged-is-durable']);
    }
  });

  it("fails if the acknowledged result differs from the command's real result", () => {
    const b = written();
    b.respond(0, b.request(0, command(1, 7)), result(3, 5));
    expect(b.violated).toEqual(['acknowledged-is-durable']);
  });

  it('checks a response that is sent in the middle of a step only when the step completes, if a majority has the entry', () => {
    const b = new MonitorFixture(raftSafety(context)).startAll();
    for (const node of [0, 1]) write(b, node, openSession(1), put(1, 1, 7));
    b.respond(0, b.request(0, command(1, 7)), result(3, null));
    expect(b.violated).toEqual([]);
    b.step(0, { ...stateOf(b, 0), commit: 3 });
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('acknowledged-is-durable')).toBe(1);
  });

  it('fails if a response is sent before a majority has the entry', () => {
    const b = new MonitorFixture(raftSafety(context)).startAll();
    write(b, 0, openSession(1), put(1, 1, 7));
    b.respond(0, b.request(0, command(1, 7)), result(3, null));
    expect(b.violated).toEqual(['acknowledged-is-durable']);
  });

  it('fails if an acknowledged session was never opened', () => {
    const b = written();
    b.respond(0, b.request(0, { kind: 'open-session', tag: 1 }), { kind: 'session', tag: 1, session: 2 });
    expect(b.violated).toEqual([]);
    b.respond(0, b.request(0, { kind: 'open-session', tag: 1 }), { kind: 'session', tag: 1, session: 3 });
    expect(b.violated).toEqual(['acknowledged-is-durable']);
  });

  it('fails if an acknowledged membership change is not in force', () => {
    const change: ClusterTypes['Request'] = {
      kind: 'change',
      tag: 1,
      change: { kind: 'add', id: 3, incarnation: 4, as: 'staging' },
    };
    const b = committed(configure(1, voters(4)));
    b.respond(0, b.request(0, change), { kind: 'changed', tag: 1, index: 2 });
    expect(b.violated).toEqual([]);
    b.respond(0, b.request(0, change), { kind: 'changed', tag: 1, index: 1 });
    expect(b.violated).toEqual(['acknowledged-is-durable']);
  });
});

describe('the property refused-has-no-effect', () => {
  type Reason = (ClusterTypes['Response'] & { kind: 'refused' })['reason'];
  const refusal = (reason: Reason): ClusterTypes['Response'] => ({
    kind: 'refused',
    tag: 1,
    reason,
    leader: null,
  });

  /**
   * Node 0 receives a put, appends it at index 3, and refuses it. With `early`, it sends the refusal before
   * its step has completed.
   */
  function refused(reason: Reason, early = false): MonitorFixture {
    const b = committed(openSession(1));
    const body = command(1, 7);
    const id = b.request(0, body);
    const state = stateOf(b, 0);
    const log = append(state, put(1, 1, 7));
    if (early) b.respond(0, id, refusal(reason));
    const input = { kind: 'request', id, body } as const;
    b.step(0, withImage(state, { ...state.durable, log }), input);
    if (!early) b.respond(0, id, refusal(reason));
    return b;
  }

  it('fails if the entry of a definitely refused request is committed later', () => {
    for (const [reason, early] of [
      ['NOT_LEADER', false],
      ['BUSY', true],
    ] as const) {
      const b = refused(reason, early);
      write(b, 1, openSession(1), put(1, 1, 7));
      expect(b.violated).toEqual([]);
      commit(b, 1, 3);
      expect(b.violated).toEqual(['refused-has-no-effect']);
    }
  });

  it('fails if a request is definitely refused after its entry was committed', () => {
    const b = committed(openSession(1));
    const body = command(1, 7);
    const id = b.request(0, body);
    const state = stateOf(b, 0);
    const log = append(state, put(1, 1, 7));
    b.step(0, withImage(state, { ...state.durable, log }), { kind: 'request', id, body });
    write(b, 1, openSession(1), put(1, 1, 7));
    commit(b, 0, 3);
    b.respond(0, id, refusal('NOT_LEADER'));
    expect(b.violated).toEqual(['refused-has-no-effect']);
  });

  it('allows the entry to be committed after an unknown outcome', () => {
    const b = refused('UNKNOWN_OUTCOME');
    write(b, 1, openSession(1), put(1, 1, 7));
    commit(b, 1, 3);
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.has('refused-has-no-effect')).toBe(true);
  });

  it('allows another attempt to commit the same command', () => {
    const b = refused('NOT_LEADER');
    for (const node of [1, 2]) write(b, node, openSession(1), put(2, 1, 7));
    commit(b, 1, 3);
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('refused-has-no-effect')).toBe(1);
  });

  it('allows a session error as the response to a committed command that takes no effect', () => {
    const late = refused('SESSION_EXPIRED');
    write(late, 1, openSession(1), put(1, 1, 7));
    commit(late, 1, 3);
    expect(late.violated).toEqual(['refused-has-no-effect']);
    expect(late.violations[0].detail.evidence).toHaveLength(1);
    const unknown = committed(openSession(1));
    const body = command(1, 7, 99);
    const id = unknown.request(0, body);
    const state = stateOf(unknown, 0);
    const log = append(state, put(1, 1, 7, 99));
    unknown.step(0, withImage(state, { ...state.durable, log }), { kind: 'request', id, body });
    write(unknown, 1, openSession(1), put(1, 1, 7, 99));
    commit(unknown, 0, 3);
    unknown.respond(0, id, refusal('SESSION_EXPIRED'));
    expect(unknown.end().violated).toEqual([]);
    expect(unknown.exercised.get('refused-has-no-effect')).toBe(1);
  });

  it('ignores reads and transfers, which append nothing', () => {
    const b = committed(openSession(1));
    b.respond(0, b.request(0, read), refusal('NOT_LEADER'));
    b.respond(0, b.request(0, { kind: 'transfer', tag: 1, target: null }), refusal('TRANSFER_FAILED'));
    expect(b.end().exercised.has('refused-has-no-effect')).toBe(false);
  });
});

describe('the property read-index-sound', () => {
  it('passes if a read reflects everything that was committed when it arrived', () => {
    const b = committed(openSession(1), put(1, 1, 7));
    b.respond(0, b.request(0, read), answer(3));
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('read-index-sound')).toBe(1);
  });

  it('fails on a read from an older state, even if the server knew of nothing newer', () => {
    const b = committed(openSession(1), put(1, 1, 7));
    b.respond(2, b.request(2, read), answer(2));
    expect(b.violated).toEqual(['read-index-sound']);
  });

  it('allows a read to miss entries that were committed after it arrived', () => {
    const b = committed(openSession(1), put(1, 1, 7));
    const id = b.request(0, read);
    for (const node of [0, 1, 2]) write(b, node, openSession(1), put(1, 1, 7), noop(1));
    b.step(0, { ...stateOf(b, 0), commit: 4 });
    b.respond(0, id, answer(3));
    expect(b.violated).toEqual([]);
  });

  it('is checked even while a clock is beyond the drift bound', () => {
    const b = committed(openSession(1), put(1, 1, 7));
    b.world.node(1).ppm = 501;
    b.conditions();
    b.respond(2, b.request(2, read), answer(2));
    expect(b.violated).toEqual(['read-index-sound']);
  });

  it('forgets the pending requests of a node that stops', () => {
    const b = committed(openSession(1), put(1, 1, 7));
    const id = b.request(0, read);
    b.stop(0).respond(0, id, answer(1));
    expect(b.violated).toEqual([]);
  });
});

describe('the property reads-return-the-state', () => {
  const answered = (index: number, value: number | null): readonly string[] => {
    const b = committed(openSession(1), put(1, 1, 7), put(1, 1, 9, 2, 2));
    const id = b.request(0, read);
    b.respond(0, id, { kind: 'answer', tag: 1, index, answer: value });
    return b.violated.filter((id) => id === 'reads-return-the-state');
  };

  it("passes if a read returns the key's value at the index in the response", () => {
    expect(answered(4, 9)).toEqual([]);
    expect(answered(3, 7)).toEqual([]);
    expect(answered(2, null)).toEqual([]);
  });

  it('fails on an older value, a newer value, or no value', () => {
    expect(answered(4, 7)).toEqual(['reads-return-the-state']);
    expect(answered(3, 9)).toEqual(['reads-return-the-state']);
    expect(answered(4, null)).toEqual(['reads-return-the-state']);
    expect(answered(2, 7)).toEqual(['reads-return-the-state']);
  });
});

describe('the property reads-by-lease', () => {
  const waiting = { request: 9, tag: 1, query: { kind: 'get' as const, key: 1 }, index: -1, round: -1 };
  const { electionTimeout, heartbeatTimeout } = options;

  /**
   * Node 0 leads and has committed in its term. It sent the last heartbeat that a quorum acknowledged the
   * given time ago.
   */
  const led = (ago: number): MonitorFixture => {
    const b = new MonitorFixture(raftSafety(context)).startAll();
    elect(b, 0, [1]);
    for (const node of [1, 2]) write(b, node, noop(2));
    b.pass(electionTimeout + heartbeatTimeout);
    renew(b, 0, ago);
    return b;
  };
  const serves = (b: MonitorFixture): readonly string[] => {
    b.step(0, withLeaderRole(stateOf(b, 0), { reads: [] }), { kind: 'request', id: 9, body: read });
    return b.violated;
  };

  it('fails if a read is served at once after the lease has expired, but not if it waits for a heartbeat round', () => {
    const fresh = led(0);
    commit(fresh, 0, 2);
    expect(serves(fresh)).toEqual([]);
    expect(fresh.end().exercised.get('reads-by-lease')).toBe(1);
    const old = led(heartbeatTimeout);
    commit(old, 0, 2);
    expect(serves(old)).toEqual(['reads-by-lease']);
    const asked = led(heartbeatTimeout);
    commit(asked, 0, 2);
    const reads = [{ ...waiting, index: 2, round: 2 }];
    asked.step(0, withLeaderRole(stateOf(asked, 0), { reads, round: 2 }), {
      kind: 'request',
      id: 9,
      body: read,
    });
    expect(asked.violated).toEqual([]);
  });

  it('checks the lease at the time when the step began, however long the step then saved', () => {
    const served = (passes: number): readonly string[] => {
      const b = led(0);
      commit(b, 0, 2);
      const { durable } = stateOf(b, 0);
      b.pass(passes).saving(0, durable).pass(heartbeatTimeout).save(0, durable);
      return serves(b);
    };
    expect(served(0)).toEqual([]);
    expect(served(heartbeatTimeout)).toEqual(['reads-by-lease']);
  });

  it('fails if the first commit of a term serves waiting reads without a heartbeat round after the lease has expired', () => {
    for (const [ago, expected] of [
      [0, []],
      [heartbeatTimeout, ['reads-by-lease']],
    ] as const) {
      const b = led(ago);
      b.step(0, withLeaderRole(stateOf(b, 0), { reads: [waiting] }));
      const role = {
        reads: [{ ...waiting, index: 2, round: 0 }],
        progress: [undefined, peer(2, 2), peer(3, 2)],
      };
      b.step(0, { ...withLeaderRole(stateOf(b, 0), role), commit: 2 });
      expect(b.violated.filter((id) => id !== 'counts-only-members')).toEqual(expected);
    }
  });

  it('uses the configuration under which the reads were served if the same step appends a new one', () => {
    const answered = (ago: number): readonly string[] => {
      const b = led(heartbeatTimeout);
      b.step(0, withLeaderRole(stateOf(b, 0), { reads: [waiting] }));
      const before = stateOf(b, 0);
      const served = withLeaderRole(before, { reads: [], quorumSentAt: -1 });
      const { configuration } = before;
      const members = configuration.members.filter(({ id }) => id !== 1);
      const message = {
        kind: 'append-response',
        term: before.durable.term,
        incarnation: 2,
        success: true,
        index: 2,
        conflictTerm: 0,
        conflictIndex: 0,
        sentAt: b.world.now - ago,
        round: 1,
      } as const;
      const after = { ...served, commit: 2, configuration: { ...configuration, index: 3, members } };
      b.step(0, after, { kind: 'receive', from: 1, message });
      return b.violated.filter((id) => id === 'reads-by-lease');
    };
    expect(answered(1)).toEqual([]);
    expect(answered(heartbeatTimeout)).toEqual(['reads-by-lease']);
  });
});
