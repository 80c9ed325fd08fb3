import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { TestCluster } from '../../../core/raft/testing/test-cluster.ts';
import { ELECTION } from '../../../core/raft/types/timers.ts';
import { DiskHealth } from './disk-health.ts';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

/** Lets the followers 1 and 2, and then the leader, save for these milliseconds. Returns what the leader did. */
async function afterSaves({
  leader,
  followers,
  lagging,
}: {
  leader: number[];
  followers: number[];
  lagging?: number;
}) {
  const cluster = new TestCluster({ options: { electionTimeout: 5_000_000 } });
  cluster.fire(0, ELECTION);
  cluster.deliverAll();
  if (lagging !== undefined) cluster.isolate(lagging);
  cluster.openSession(0);
  const seen = { transfers: [] as number[], hasWarned: false };
  const nodes: DiskHealth<never>[] = cluster.ids().map(
    (id) =>
      new DiskHealth({
        raft: () => cluster.state(id),
        notifyDuplicates: () => {},
        notify: (to, notice) => {
          nodes[to].onNotice(id, notice);
        },
        transferLeadership: (to) => seen.transfers.push(to),
        nameOf: String,
        log: (_level, line) => (seen.hasWarned ||= line.startsWith('saves are slow')),
      }),
  );
  const save = (id: number, ms: number) => nodes[id].timeSave(() => void vi.advanceTimersByTime(ms));
  for (const [at, ms] of followers.entries()) await save(at + 1, ms);
  for (const ms of leader) await save(0, ms);
  return seen;
}

const SLOW = [2500, 2500, 2500, 2500];

it('a leader whose saves stay slow warns, and hands over once, to a voter whose saves are fast', async () => {
  expect(await afterSaves({ leader: SLOW, followers: [400, 5] })).toEqual({
    transfers: [2],
    hasWarned: true,
  });
});

it('a slow leader does not hand over to a voter that lags', async () => {
  expect(await afterSaves({ leader: SLOW, followers: [5, 5], lagging: 1 })).toMatchObject({ transfers: [2] });
});

it('a slow leader tries again after a pause if it still leads', async () => {
  expect(await afterSaves({ leader: [...SLOW, 15_000], followers: [5, 5] })).toMatchObject({
    transfers: [1, 1],
  });
});

it('a slow leader warns and stays if all disks are slow', async () => {
  expect(await afterSaves({ leader: SLOW, followers: [2500, 2500] })).toEqual({
    transfers: [],
    hasWarned: true,
  });
});

it('single stalls change nothing', async () => {
  const leader = [9000, 5, 2500, 2500, 5, 600, 600, 600];
  expect(await afterSaves({ leader, followers: [5, 5] })).toEqual({ transfers: [], hasWarned: false });
});

it.each([
  { requests: 'to its earlier incarnation', offset: 1, seconds: 60, warnings: 1 },
  { requests: 'to an incarnation that was just removed', offset: 1, seconds: 11, warnings: 0 },
  { requests: 'to itself', offset: 0, seconds: 60, warnings: 0 },
])('a node that gets requests $requests logs $warnings warnings', ({ offset, seconds, warnings }) => {
  const raft = new TestCluster({ options: { electionTimeout: 5_000_000 } }).state(1);
  const lines: string[] = [];
  const health = new DiskHealth({
    raft: () => raft,
    nameOf: String,
    log: (_level, line) => lines.push(line),
  });
  for (let second = 0; second < seconds; second += 1) {
    health.onAppend(0, { to: raft.durable.incarnation + offset });
    vi.advanceTimersByTime(1000);
  }
  expect(lines.filter((line) => line.includes('ctl remove 1'))).toHaveLength(warnings);
});
