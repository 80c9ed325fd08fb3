import { expect, it } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import { patched } from '../../../testing/patch.ts';
import type { Patch } from '../../../testing/patch.ts';
import { asLeader, follower, preparedDisk } from '../../testing/builders.ts';
import { Bench } from '../../testing/checker-cases.ts';
import { EvictionMonitor } from './eviction.ts';

const LEADER = asLeader(follower(0, preparedDisk(0)), [0, 1, 1], { quorumSentAt: 100 * SECOND });
const SILENT = { id: 2, incarnation: 3, suffrage: 'voter' } as const;

/** A leader that hears from ctrl2 in each second, and has to evict a member after 10 s of silence. */
class Cluster {
  readonly bench = new Bench();
  readonly world = this.bench.world;
  readonly monitor: EvictionMonitor;

  constructor(minimumVoters = 2) {
    this.monitor = this.bench.checker(EvictionMonitor, { eviction: { after: 10 * SECOND, minimumVoters } });
    this.world.node(0).state = LEADER;
    for (const node of [1, 2]) this.monitor.contacts.recordIncarnation(node, node + 1);
  }

  /** Returns the second in which ctrl3 is overdue and the seconds of its silence, if something happens in second 14. */
  overdue(happens: (monitor: EvictionMonitor) => unknown): number[] {
    const { bench, monitor } = this;
    for (let second = 0; second < 60; second += 1) {
      this.world.now = second * SECOND;
      monitor.leases.update(0, LEADER);
      monitor.contacts.recordDelivery(1, 0, this.world.now);
      if (second === 14) happens(monitor);
      bench.connectivity.onConditions();
      bench.runUntil(second * SECOND);
      const silence = /has not removed ctrl3, from which it has heard nothing for (\d+)/.exec(
        bench.lines.join(),
      )?.[1];
      if (silence !== undefined) return [second, Number(silence) / SECOND];
    }
    expect(bench.lines).toEqual([]);
    return [];
  }
}

const step = (before: Patch, after: Patch) => (monitor: EvictionMonitor) =>
  monitor.onStep(0, patched(LEADER, before), patched(LEADER, after));
const afterWipe =
  (...sentIn: number[]) =>
  ({ contacts }: EvictionMonitor) => {
    contacts.onStart(2, { kind: 'blank' });
    for (const second of sentIn) contacts.recordDelivery(2, 0, second * SECOND);
  };

// The leader has 5 s to act, and clock drift adds a little to the 10 s.
it.each<[string, number[], (monitor: EvictionMonitor) => unknown]>([
  ['an ordinary step', [16, 16], step({}, {})],
  ['a new configuration', [19, 19], step({}, { 'configuration.index': 1 })],
  ['the end of a transfer', [19, 19], step({ 'role.transfer': {} }, {})],
  ['a full queue', [19, 19], step({}, { 'role.proposals.length': 4 })],
  [
    'a full queue of its own size',
    [19, 19],
    step({}, { 'role.proposals.length': 2, 'fixed.options.maxPending': 2 }),
  ],
  ['a queue with room', [16, 16], step({}, { 'role.proposals.length': 4, 'fixed.options.maxPending': 5 })],
  ['the commit of a configuration', [19, 19], step({ commit: 0 }, {})],
  ['a message from a new disk', [16, 16], afterWipe(14)],
  ['messages from the old disk and a new one', [30, 16], afterWipe(13, 14)],
  ['its join', [30, 16], ({ members }) => members.recordMember(SILENT, 14 * SECOND)],
  ['a gap in the lease', [31, 16], ({ leases }) => leases.onStop(0)],
  ['a new term', [31, 16], ({ leases }) => leases.update(0, patched(LEADER, { 'durable.term': 0 }))],
  ['another eviction', [34, 34], ({ quota }) => quota.record(14 * SECOND, 4)],
  ['a pause of the leader', [], ({ view }) => Object.assign(view, { isPaused: () => true })],
])('finds a silent member overdue after %s: %j', (_, expected, happens) => {
  expect(new Cluster().overdue(happens)).toEqual(expected);
});

it('expects no eviction below the minimum number of voters', () => {
  expect(new Cluster(3).overdue(step({}, {}))).toEqual([]);
});
