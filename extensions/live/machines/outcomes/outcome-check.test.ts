import { expect, it, onTestFinished } from 'vitest';
import { BatchRun } from './batch-run.ts';
import { OutcomeCheck } from './outcome-check.ts';

/** A member that was recovered in term 1 from a log which ends at 3. Its no-op of term 2 follows. */
function stateOf(kind: 'leader' | 'follower', applied: number) {
  const entries = [1, 1, 1, 2].map((term) => ({ kind: 'noop', term }));
  const log = { baseIndex: 0, baseTerm: 0, entries, length: entries.length };
  const durable = { incarnation: 1, term: 2, log, snapshot: { index: 0 } };
  return { role: { kind }, leader: 0, commit: 4, durable, replica: { applied } };
}

/** Lets that member lead until it has applied an index. Its record has failures at 3, and at 5, which the log has lost. */
async function afterLeading(applied: number) {
  let raft = stateOf('leader', applied);
  const check = new OutcomeCheck({
    version: 0,
    raft: () => raft,
    keyAfter: (index) => index + 1,
    oldestKey: () => 1,
    network: { heard: () => [], notify() {} },
    submit() {},
    handOver() {},
    log() {},
  });
  onTestFinished(() => check.close());
  for (const key of [3, 5]) check.failures.record.add(key, [0]);
  check.onDurable(raft);
  await check.failures.close();
  raft = stateOf('follower', applied);
  return check;
}

it("a recovered member applies a later leader's command that has the place of a lost, failed one", async () => {
  const check = await afterLeading(4);
  check.leader.onAppend(3, [6, 0]);
  const run = new BatchRun(
    ['write'],
    (value) => ({ value }),
    () => {},
  );
  expect(check.settle({ key: 5, version: 0, term: 3 }, run)).toBe(true);
  expect(run.outcomes).toEqual([{ value: 'write' }]);
});

it.each([2, 4])(
  'a leader that has applied entry %i keeps the failures of the commands in its log',
  async (applied) => {
    expect((await afterLeading(applied)).failures.at(3)).toEqual([0]);
  },
);
