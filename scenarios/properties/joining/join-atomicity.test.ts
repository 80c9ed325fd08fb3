import { describe, expect, it } from 'vitest';
import { NO_BALLOT, blankJoinDurable } from '../../../core/controller/index.ts';
import type { OperatorOutcome } from '../../../core/controller/index.ts';
import {
  CLUSTER,
  INCARNATION,
  JOIN,
  JoinFixture,
  LEADER,
  LONG,
  NEWCOMER,
  TICKET,
  TIMES,
} from './testing/join-fixture.ts';
import { configure, withEntries } from '../testing/builders.ts';

const REFUSED = { outcome: 'refused', remedy: 'Wait.' } as const;
const fixture = (): JoinFixture => new JoinFixture();
const SECOND = 1_000_000;

describe('the property join-atomic (S2.5, S2.8)', () => {
  it('fails if a node is reserved for two clusters at once, but not one after the other', () => {
    const b = fixture().reserve();
    expect(b.reserve(TICKET + 2 ** 40, 77).violated).toEqual(['join-atomic']);
    const later = fixture()
      .reserve()
      .pass(TIMES.reservationTime + 1);
    expect(later.reserve(TICKET + 2 ** 40, 77).violated).toEqual([]);
  });

  it('fails if a node issues the same ticket (its future member incarnation) to two clusters', () => {
    const b = fixture()
      .reserve()
      .pass(TIMES.reservationTime + 1);
    expect(b.reserve(TICKET, 77).violated).toEqual(['join-atomic']);
  });

  it('fails if a node confirms a reservation before it is durable', () => {
    expect(fixture().confirmReservation().violated).toEqual(['join-atomic']);
  });

  it("fails if a node takes on a cluster's id without a committed entry, without a reservation, or twice", () => {
    expect(fixture().reserve().bind().violated).toEqual(['join-atomic']);
    const b = fixture().validate().addMember();
    b.saveJoinState(blankJoinDurable(INCARNATION));
    expect(b.bind().violated).toEqual(['join-atomic']);
    const twice = fixture().completeJoin();
    expect(twice.violated).toEqual([]);
    expect(twice.bind(7, 77).violated).toEqual(['join-atomic']);
  });

  it('treats an entry as committed once a disk records its commit, not once a disk has the entry', () => {
    const bound = (isKept: boolean): string[] => {
      const b = fixture().validate();
      const { durable, configuration } = b.controller(LEADER).raft;
      const newcomer = { id: NEWCOMER, incarnation: TICKET, suffrage: 'staging' as const };
      const raft = withEntries(durable, configure(1, [...configuration.members, newcomer]));
      const { baseIndex, length } = raft.log;
      const decided = { cluster: CLUSTER, founders: [] };
      const founding = { promised: NO_BALLOT, accepted: null, decided, untold: [] };
      const membership = { founding, joining: blankJoinDurable(1) };
      return b.saveDisk(LEADER, { raft, membership, settled: isKept ? baseIndex + length : 0 }).bind()
        .violated;
    };
    expect(bound(true)).toEqual([]);
    expect(bound(false)).toEqual(['join-atomic']);
  });

  it("fails if the configuration entry has a different member incarnation than the node's reservation", () => {
    expect(fixture().validate().addMember('staging', 4711).violated).toEqual(['join-atomic']);
  });

  it('fails if a refused join adds a member', () => {
    const b = fixture().validate();
    b.logAudit('entry', { outcome: 'refused', remedy: 'Wait.' }).logEnd('CHANGE_IN_PROGRESS');
    expect(b.violated).toEqual([]);
    expect(b.addMember().violated).toContain('join-order');
  });

  it('fails if a member is committed before or after a definite refusal, but not after an unknown outcome', () => {
    const refused = (outcome: 'TIMEOUT' | 'CHANGE_IN_PROGRESS'): JoinFixture =>
      fixture().validate().addMember('staging', TICKET, false).logAudit('entry', REFUSED).logEnd(outcome);
    expect(refused('CHANGE_IN_PROGRESS').violated).toEqual([]);
    expect(refused('CHANGE_IN_PROGRESS').addMember().violated).toEqual(['join-atomic']);
    expect(refused('TIMEOUT').addMember().violated).toEqual([]);
    const late = fixture().validate().addMember().logAudit('entry', REFUSED).logEnd('CHANGE_IN_PROGRESS');
    expect(late.violated).toEqual(['join-atomic']);
  });

  it('fails if a reservation ends without being released or expiring', () => {
    const dropped = (ticket: number, cluster = CLUSTER): string[] => {
      const b = fixture().reserve();
      b.deliver(LEADER, NEWCOMER, { kind: 'join-release', cluster, ticket });
      return b.saveJoinState(blankJoinDurable(INCARNATION)).violated;
    };
    expect(dropped(TICKET)).toEqual([]);
    expect(dropped(TICKET + 1)).toEqual(['join-atomic']);
    expect(dropped(TICKET, 77)).toEqual(['join-atomic']);
    const over = fixture().reserve().pass(TIMES.reservationTime);
    expect(over.saveJoinState(blankJoinDurable(INCARNATION)).violated).toEqual([]);
  });

  it('fails if an earlier join of the same cluster replaces a later reservation', () => {
    const superseded = (join: number): string[] => {
      const b = fixture().reserve();
      return b.reserve(TICKET + 2 ** 40, CLUSTER, join).violated;
    };
    expect(superseded(JOIN + 1)).toEqual([]);
    expect(superseded(JOIN - 1)).toEqual(['join-atomic']);
  });

  it('fails if a node joins under a reservation that had expired when the bind request arrived', () => {
    const bound = (passed: number): string[] => {
      const b = fixture()
        .validate()
        .addMember()
        .ignoring('join-settles')
        .ignoring('join-bounded')
        .pass(passed);
      b.deliver(LEADER, NEWCOMER, {
        kind: 'join-bind',
        cluster: CLUSTER,
        ticket: TICKET,
        index: 2,
        members: [0, 1, 2],
      });
      return b.pass(1).bind().violated;
    };
    expect(bound(TIMES.reservationTime - 1)).toEqual([]);
    expect(bound(TIMES.reservationTime)).toEqual(['join-atomic']);
  });

  it('fails if a leader reports success for a node that has not persisted the cluster id', () => {
    const b = fixture().validate().addMember().logAudit('entry').logAudit('binding').logEnd('joined');
    expect(b.violated).toEqual(['join-atomic']);
  });

  it('fails if a voter has not persisted the cluster id, or also votes in another cluster', () => {
    expect(fixture().validate().addMember('staging').addMember('voter').violated).toEqual(['join-atomic']);
  });

  it('fails if a node discards its cluster id without having been removed, or after it has voted', () => {
    expect(fixture().completeJoin().saveJoinState(blankJoinDurable(INCARNATION)).violated).toEqual([
      'join-atomic',
    ]);
    const gone = (vote: number): string[] => {
      const b = fixture().completeJoin();
      b.note(LEADER, {
        kind: 'join-given-up',
        cluster: CLUSTER,
        node: NEWCOMER,
        ticket: TICKET,
        found: 'late',
      });
      b.setMembers(b.controller(LEADER).raft.configuration.members.filter(({ id }) => id !== NEWCOMER));
      b.bind(TICKET, CLUSTER, { incarnation: TICKET, vote });
      return b.saveJoinState(blankJoinDurable(INCARNATION), { incarnation: INCARNATION }).violated;
    };
    expect(gone(-1)).toEqual([]);
    expect(gone(0)).toEqual(['join-atomic']);
  });

  it('fails if a member is removed as a side effect, but not if its removal was requested', () => {
    const b = fixture();
    const rest = b.controller(LEADER).raft.configuration.members.slice(0, 2);
    expect(b.setMembers(rest, false).violated).toEqual(['join-atomic']);
    const asked = fixture();
    asked.request(1, { kind: 'operate', tag: 1, wish: { verb: 'remove', node: 2 } });
    expect(asked.setMembers(rest, false).violated).toEqual([]);
  });

  it('accepts a completed request as the reason for a removal only if its outcome is unknown or a deposed leader acts on it', () => {
    const removed = (outcome: OperatorOutcome, wait: number, term = 1): string[] => {
      const b = fixture();
      const rest = b.controller(LEADER).raft.configuration.members.slice(0, 2);
      for (const node of [1, 2]) {
        const { durable } = b.controller(node).raft;
        b.raft(node, { durable: { ...durable, term } });
      }
      const id = b.request(1, { kind: 'operate', tag: 1, wish: { verb: 'remove', node: 2 } });
      b.respond(1, id, { kind: 'operated', tag: 1, outcome }).pass(wait);
      return b.setMembers(rest, false).violated;
    };
    const done = { kind: 'done', index: 2, unchanged: true } as const;
    const unknown = {
      kind: 'refused',
      refusal: { code: 'TIMEOUT', found: 'no answer', remedy: 'Ask again.' },
    } as const;
    expect(removed(done, 0)).toEqual(['join-atomic']);
    expect(removed(done, SECOND, 9)).toEqual([]);
    expect(removed(unknown, 100 * SECOND)).toEqual([]);
    expect(removed(unknown, 121 * SECOND)).toEqual(['join-atomic']);
  });
});

describe('the property join-settles (S2.5, S2.7)', () => {
  it('fails if a new member neither completes its join nor is removed, whether or not its node responds', () => {
    expect(fixture().validate().addMember().pass(LONG).violated).toContain('join-settles');
    const down = fixture().validate().addMember().stop(NEWCOMER);
    expect(down.pass(LONG).violated).toContain('join-settles');
  });

  it("fails if a member's completed join is never recorded in the log, unless it is cut off from the leader", () => {
    const unrecorded = fixture().validate().addMember().logAudit('entry').bind();
    expect(unrecorded.pass(LONG).violated).toEqual(['join-settles']);
    const cut = fixture().validate().addMember().logAudit('entry').bind();
    cut.world.setLinks(NEWCOMER, { cut: true });
    expect(cut.conditions().pass(LONG).violated).toEqual([]);
  });

  it('fails if a removed learner keeps its cluster id', () => {
    const b = fixture().completeJoin();
    b.note(LEADER, {
      kind: 'join-given-up',
      cluster: CLUSTER,
      node: NEWCOMER,
      ticket: TICKET,
      found: 'late',
    });
    b.setMembers(b.controller(LEADER).raft.configuration.members.filter(({ id }) => id !== NEWCOMER));
    expect(b.pass(LONG).violated).toEqual(['join-settles']);
  });

  it('fails if a running node keeps a reservation after it has expired', () => {
    const b = fixture().reserve();
    expect(b.pass(TIMES.reservationTime).violated).toEqual([]);
    expect(b.pass(3 * SECOND).violated).toEqual(['join-settles']);
    const down = fixture().reserve().stop(NEWCOMER);
    expect(down.pass(LONG).violated).toEqual([]);
  });

  it('fails if a node keeps a reservation that the leader has released', () => {
    const b = fixture().reserve();
    b.send(LEADER, NEWCOMER, { kind: 'join-release', cluster: CLUSTER, ticket: TICKET });
    expect(b.pass(10 * SECOND).violated).toEqual(['join-settles']);
    const gone = fixture().reserve();
    const release = { kind: 'join-release', cluster: CLUSTER, ticket: TICKET } as const;
    gone.send(LEADER, NEWCOMER, release).deliver(LEADER, NEWCOMER, release);
    expect(gone.saveJoinState(blankJoinDurable(INCARNATION)).pass(LONG).violated).toEqual([]);
  });
});

describe('the property join-bounded (S2.7)', () => {
  const ask = (b: JoinFixture): number =>
    b.request(1, {
      kind: 'join',
      tag: 5,
      node: NEWCOMER,
      address: 'tls:ctrl4.lockstep:1280',
      suffrage: 'voter',
    });

  it('fails if a request gets no response in time', () => {
    const b = fixture();
    ask(b);
    expect(b.pass(TIMES.timeout).violated).toEqual([]);
    expect(b.pass(SECOND).violated).toEqual(['join-bounded']);
  });

  it('exempts a node that has crashed or is paused', () => {
    const b = fixture();
    ask(b);
    expect(b.stop(1).pass(LONG).violated).toEqual([]);
    const paused = fixture();
    ask(paused);
    paused.world.node(1).paused = true;
    expect(paused.conditions().pass(LONG).violated).toEqual([]);
    paused.world.node(1).paused = false;
    expect(paused.conditions().pass(SECOND).violated).toEqual(['join-bounded']);
  });

  it('waits until a saving node has processed the inputs queued before its timer', () => {
    const b = fixture();
    ask(b);
    b.world.node(1).savingSince = 0;
    expect(b.pass(LONG).violated).toEqual([]);
    b.world.node(1).savingSince = -1;
    expect(b.conditions().pass(0).violated).toEqual(['join-bounded']);
  });

  it('fails if a step exceeds its own timeout', () => {
    const b = fixture().sendCheck('network');
    expect(b.pass(TIMES.stepTimeout).violated).toEqual([]);
    expect(b.pass(SECOND).violated).toEqual(['join-bounded']);
    const next = fixture().exchangeCheck('network').logAudit('network');
    expect(next.pass(TIMES.stepTimeout + SECOND).violated).toEqual(['join-bounded']);
  });

  it('exempts a join that has ended or whose leader has lost leadership', () => {
    const b = fixture().sendCheck('network').logAudit('network', { outcome: 'refused', remedy: 'Wait.' });
    expect(b.pass(LONG).violated).toEqual([]);
    const deposed = fixture().sendCheck('network');
    deposed.raft(LEADER, { role: deposed.controller(1).raft.role });
    expect(deposed.pass(LONG).violated).toEqual([]);
  });
});
