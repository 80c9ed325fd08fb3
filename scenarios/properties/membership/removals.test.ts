import { describe, expect, it } from 'vitest';
import type { Configuration, Member, VoteRequest, VoteResponse } from '../../../core/raft/index.ts';
import type { Image } from '../cluster.ts';
import { MonitorFixture } from '../testing/monitor-fixture.ts';
import {
  configure,
  context,
  follower,
  noop,
  preparedDisk,
  voters,
  withEntries,
  withImage,
} from '../testing/builders.ts';
import { commit, entriesOf, stateOf, write } from '../testing/election.ts';
import { membership } from './membership.ts';

const NEWCOMER = 3;

describe('the property removal-is-final', () => {
  const removed = { ...preparedDisk(2), removed: true };
  const without = configure(1, voters(3).slice(0, 2), [{ id: 2, incarnation: 3 }]);

  /** Node 0 notifies node 2 that the configuration at this index has removed it. */
  const notice = (removedAt: number): VoteResponse => ({
    kind: 'vote-response',
    term: 1,
    to: 3,
    incarnation: 1,
    preVote: true,
    granted: false,
    removedAt,
  });

  /** The removal of node 2 is committed. */
  const withRemoval = (): MonitorFixture => {
    const b = new MonitorFixture(membership(context)).startAll();
    write(b, 0, without);
    commit(b, 0, 2);
    return b;
  };

  it('fails if a member considers itself removed although no committed configuration removes it', () => {
    const b = new MonitorFixture(membership(context)).startAll();
    write(b, 0, without);
    b.step(2, withImage(stateOf(b, 2), removed));
    expect(b.violated).toEqual(['removal-is-final']);
    const rightly = withRemoval();
    rightly.step(2, withImage(stateOf(rightly, 2), removed));
    expect(rightly.violated).toEqual([]);
  });

  it('fails if a member is notified of its removal before it is committed', () => {
    const b = withRemoval();
    b.send(0, 2, notice(2));
    expect(b.violated).toEqual([]);
    b.send(0, 2, notice(3));
    expect(b.violated).toEqual(['removal-is-final']);
  });

  it('passes if a member learns of its removal and remembers it across a restart', () => {
    const b = withRemoval();
    b.step(2, withImage(stateOf(b, 2), removed));
    b.stop(2).start(2, removed);
    b.save(2, { ...removed, term: 9 });
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('removal-is-final')).toBeGreaterThan(1);
  });

  it('fails if a disk loses the record of the removal, unless it is a new disk', () => {
    const forgets = withRemoval();
    forgets.step(2, withImage(stateOf(forgets, 2), removed)).save(2, preparedDisk(2));
    expect(forgets.violated).toEqual(['removal-is-final']);
    const wiped = withRemoval();
    wiped.step(2, withImage(stateOf(wiped, 2), removed)).save(2, { ...preparedDisk(2), incarnation: 77 });
    expect(wiped.violated).toEqual([]);
  });

  it('fails if a member knows of its removal but its disk has no record of it', () => {
    const b = new MonitorFixture(membership(context)).startAll();
    b.release(2, withImage(stateOf(b, 2), removed));
    expect(b.violated).toEqual(['removal-is-final']);
  });

  it('fails if a candidate ignores the notice of its removal', () => {
    const told = (removedAt: number, knows: boolean): string[] => {
      const b = withRemoval();
      b.step(2, { ...stateOf(b, 2), role: { kind: 'pre-candidate', granted: [2] } });
      const image = knows ? removed : stateOf(b, 2).durable;
      b.deliver(0, 2, notice(removedAt));
      if (knows) b.step(2, withImage(stateOf(b, 2), image));
      return b.end().violated;
    };
    expect(told(9, false)).toEqual(['removal-is-final']);
    expect(told(9, true)).toEqual([]);
    // No committed configuration had removed it at that index.
    expect(told(1, false)).toEqual([]);
  });

  it('fails if a candidate ignores the notice because its own uncommitted configuration has a higher index', () => {
    const b = withRemoval();
    write(b, 2, noop(1), noop(1), configure(1, voters(3)));
    expect(stateOf(b, 2).configuration.index).toBeGreaterThan(2);
    b.step(2, { ...stateOf(b, 2), role: { kind: 'pre-candidate', granted: [2] } });
    b.deliver(0, 2, notice(2));
    expect(b.violated).toEqual([]);
    // The step changed nothing, so the monitor sees none before the next message arrives.
    b.deliver(1, 2, notice(2));
    expect(b.violated).toEqual(['removal-is-final']);
  });

  it('fails if a member that has committed a removal does not report it to the removed candidate', () => {
    const asked = (answers: boolean, incarnation = 3, preVote = true): string[] => {
      const b = withRemoval();
      const message: VoteRequest = {
        kind: 'vote',
        term: 2,
        to: 1,
        incarnation,
        preVote,
        transfer: false,
        lastIndex: 1,
        lastTerm: 1,
      };
      b.deliver(2, 0, message);
      if (answers) b.send(0, 2, notice(2));
      b.step(0, { ...stateOf(b, 0), heardAt: 1 }, { kind: 'receive', from: 2, message });
      b.step(0, { ...stateOf(b, 0), heardAt: 2 });
      return b.violated;
    };
    expect(asked(false)).toEqual(['removal-is-final']);
    expect(asked(true)).toEqual([]);
    // The new incarnation on the blank disk was never removed.
    expect(asked(false, 77)).toEqual([]);
    expect(asked(false, 3, false)).toEqual([]);
  });

  it('fails if a member commits its own removal and continues', () => {
    const reads = (knows: boolean): string[] => {
      const b = new MonitorFixture(membership(context)).startAll();
      write(b, 2, without);
      const state = stateOf(b, 2);
      b.step(2, { ...withImage(state, { ...state.durable, removed: knows }), commit: 2 });
      return b.violated;
    };
    expect(reads(false)).toEqual(['removal-is-final']);
    expect(reads(true)).toEqual([]);
  });

  it('allows a new member to commit configurations from before it joined', () => {
    const b = new MonitorFixture(membership(context), 4).startAll();
    const state = follower(NEWCOMER, withEntries(preparedDisk(NEWCOMER), without));
    b.start(NEWCOMER, state.durable, state).step(NEWCOMER, { ...state, commit: 2 });
    expect(b.violated).toEqual([]);
  });

  it('fails if a removed incarnation returns, and allows a new one to join', () => {
    const returns = (incarnation: number): MonitorFixture => {
      const b = new MonitorFixture(membership(context)).startAll();
      const again = configure(1, [...voters(2), { id: 2, incarnation, suffrage: 'learner' }]);
      write(b, 0, without);
      commit(b, 0, 2);
      write(b, 0, without, again);
      commit(b, 0, 3);
      return b.end();
    };
    expect(returns(3).violated).toEqual(['removal-is-final']);
    expect(returns(77).violated).toEqual([]);
    expect(returns(77).exercised.get('removal-is-final')).toBe(1);
  });

  /** Returns the image with its log compacted up to `index`, and this configuration in its snapshot. */
  const compacted = (image: Image, index: number, configuration: Configuration): Image => {
    const { entries, length, baseIndex } = image.log;
    const rest = entries.slice(index - baseIndex, length);
    return {
      ...image,
      log: { baseIndex: index, baseTerm: image.term, entries: rest, length: rest.length },
      snapshot: { ...image.snapshot, index, term: image.term, configuration },
    };
  };
  const among = (index: number): Configuration => ({
    index,
    members: voters(2),
    removed: [{ id: 2, incarnation: 3 }],
  });
  const knows = (b: MonitorFixture): string[] => b.step(2, withImage(stateOf(b, 2), removed)).end().violated;

  it('detects a removal that is compacted in the step that commits it', () => {
    const b = new MonitorFixture(membership(context)).startAll();
    write(b, 0, without);
    const before = stateOf(b, 0);
    const image = compacted(before.durable, 2, among(2));
    b.step(0, { ...withImage(before, image), commit: 2 });
    expect(knows(b)).toEqual([]);
  });

  it('detects each of several compacted changes, even if the last one adds the node again', () => {
    const returns = (incarnation: number): string[] => {
      const b = new MonitorFixture(membership(context)).startAll();
      const again: Member = { id: 2, incarnation, suffrage: 'learner' };
      write(b, 0, without, configure(1, [...voters(2), again]));
      const before = stateOf(b, 0);
      const image = compacted(before.durable, 3, { ...among(3), members: [...voters(2), again] });
      return b.step(0, { ...withImage(before, image), commit: 3 }).violated;
    };
    expect(returns(3)).toEqual(['removal-is-final']);
    expect(returns(77)).toEqual([]);
  });

  it('detects a removal whose entry was compacted before any saved log contained it', () => {
    const b = new MonitorFixture(membership(context)).startAll();
    const before = stateOf(b, 0);
    b.step(0, { ...withImage(before, compacted(before.durable, 2, among(2))), commit: 2 });
    expect(knows(b)).toEqual([]);
  });

  it('reads configurations in order if the log reaches further back than the snapshot', () => {
    const b = new MonitorFixture(membership(context)).startAll();
    const again: Member = { id: 2, incarnation: 77, suffrage: 'learner' };
    write(b, 0, without, configure(1, [...voters(2), again]));
    const before = stateOf(b, 0);
    const configuration = { ...among(3), members: [...voters(2), again] };
    const snapshot = { ...before.durable.snapshot, index: 3, term: 1, configuration };
    b.step(0, { ...withImage(before, { ...before.durable, snapshot }), commit: 3 });
    expect(b.violated).toEqual([]);
  });

  it('does not treat entries that a conflicting snapshot has replaced as committed', () => {
    const b = new MonitorFixture(membership(context)).startAll();
    write(b, 0, without);
    const before = stateOf(b, 0);
    const { configuration } = before.durable.snapshot;
    b.step(0, {
      ...withImage(before, compacted({ ...before.durable, term: 2 }, 2, configuration)),
      commit: 2,
    });
    expect(knows(b)).toEqual(['removal-is-final']);
  });

  it('uses committed configurations, not those that a deposed leader appended', () => {
    const b = new MonitorFixture(membership(context)).startAll();
    write(b, 1, without);
    write(b, 1, noop(2));
    commit(b, 1, 2);
    expect(entriesOf(b, 1)).toHaveLength(1);
    expect(b.violated).toEqual([]);
  });
});
