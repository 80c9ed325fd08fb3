import { describe, expect, it } from 'vitest';
import { MonitorFixture } from '../testing/monitor-fixture.ts';
import { noop, preparedDisk, put, withEntries } from '../testing/builders.ts';
import type { ClusterEntry, Image } from '../cluster.ts';
import { snapshotCoverage } from './snapshots.ts';

/**
 * The first member's disk has these entries from index 2 onwards. A snapshot with the given end then replaces
 * them.
 */
function installed(
  entries: readonly ClusterEntry[],
  index: number,
  term: number,
  kept: number = 0,
): MonitorFixture {
  const before = entries.length === 0 ? preparedDisk(0) : withEntries(preparedDisk(0), ...entries);
  const log = {
    baseIndex: index,
    baseTerm: term,
    entries: entries.slice(entries.length - kept),
    length: kept,
  };
  const after: Image = { ...before, term: 9, log, snapshot: { ...before.snapshot, index, term } };
  return new MonitorFixture(snapshotCoverage()).start(0, before).save(0, after);
}

const seen = (b: MonitorFixture): number => b.exercised.get('snapshot-in-conflict') ?? 0;

describe('the coverage property snapshot-in-conflict', () => {
  it("is reached if the log had an entry of a different term at the snapshot's last index", () => {
    expect(seen(installed([noop(2), put(2, 0, 1)], 3, 3))).toBe(1);
    expect(seen(installed([noop(2), put(2, 0, 1), put(2, 0, 2)], 3, 3))).toBe(1);
  });

  it("is reached if a shorter log ends with a later term than the snapshot's", () => {
    expect(seen(installed([noop(2), put(4, 0, 1)], 7, 3))).toBe(1);
  });

  it('is not reached if the log is merely behind', () => {
    expect(seen(installed([noop(2), put(2, 0, 1)], 7, 3))).toBe(0);
    expect(seen(installed([noop(2), put(3, 0, 1)], 7, 3))).toBe(0);
    expect(seen(installed([], 7, 3))).toBe(0);
  });

  it('is not reached if a member compacts its own log', () => {
    expect(seen(installed([noop(2), put(3, 0, 1), put(3, 0, 2)], 3, 3, 1))).toBe(0);
    expect(seen(installed([noop(2), put(3, 0, 1)], 3, 3))).toBe(0);
  });

  it('is not reached if another part of the disk changes', () => {
    const before = withEntries(preparedDisk(0), noop(2));
    expect(
      seen(new MonitorFixture(snapshotCoverage()).start(0, before).save(0, { ...before, term: 5, vote: 1 })),
    ).toBe(0);
  });
});
