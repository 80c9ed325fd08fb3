import { expect, it, onTestFinished, vi } from 'vitest';
import { BatchRun } from './batch-run.ts';
import { OutcomeCheck } from './outcome-check.ts';

/** A member that was recovered in term 1 from a log which ends at 3. Its no-op of term 2 follows. */
function stateOf(kind: 'leader' | 'follower', applied: number, term = 2) {
  const entries = [1, 1, 1, 2].map((term) => ({ kind: 'noop', term }));
  const log = { baseIndex: 0, baseTerm: 0, entries, length: entries.length };
  const durable = { incarnation: 1, term, log, snapshot: { index: 0 } };
  return {
    role: { kind, transfer: null, firstIndex: 4 },
    leader: 0,
    commit: 4,
    durable,
    replica: { applied },
  };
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
    nameOf: String,
    submit() {},
    handOver() {},
    log() {},
  });
  onTestFinished(() => check.close());
  for (const key of [3, 5]) check.failures.record.add(key, [0]);
  check.onDurable(raft);
  await check.failures.close();
  raft = stateOf('follower', applied, 3);
  return check;
}

it("a recovered member applies a later leader's command that has the place of a lost, failed one", async () => {
  const check = await afterLeading(4);
  check.leader.onAppend(3, [6, 0, 0]);
  const run = new BatchRun(
    ['write'],
    (value) => ({ value }),
    () => {},
  );
  expect(check.settle({ key: 5, version: 0, term: 3, logsSuccess: false }, run)).toBe(true);
  expect(run.outcomes).toEqual([{ value: 'write' }]);
});

it.each([2, 4])(
  'a leader that has applied entry %i keeps the failures of the commands in its log',
  async (applied) => {
    expect((await afterLeading(applied)).failures.at(3)).toEqual([0]);
  },
);

/** Returns the follower 1 of the leader 0, which has committed but not applied entry 4, and the notices that it sends. */
function follower(kind: 'leader' | 'follower' = 'follower', version = 0) {
  const notices: { round: number }[] = [];
  const handOver = vi.fn();
  const members = [0, 1].map((id) => ({ id, suffrage: 'voter' }));
  const raft = { ...stateOf(kind, 3), configuration: { members }, fixed: { self: 1 } };
  const check = new OutcomeCheck({
    version,
    raft: () => raft,
    keyAfter: (index) => index + 1,
    oldestKey: () => 1,
    network: { heard: () => [0], notify: (_to, notice) => notices.push(notice) },
    nameOf: String,
    submit() {},
    handOver,
    log() {},
  });
  onTestFinished(() => check.close());
  return { check, notices, raft, handOver };
}

it.each([
  ['a leader of release 0.4.0', 'follower', undefined, false],
  ['a leader whose log lacks the failure entry', 'follower', [5, 0, 5], false],
  ['a leader that has inherited it from release 0.4.0', 'follower', [5, 0, 0], undefined],
  ['a follower, after its own restart and election', 'leader', null, false],
] as const)(
  'an upgraded member without a version learns of a failure from %s',
  (_, kind, progress, logsSuccess) => {
    const { check, notices } = follower(kind);
    if (progress !== null) check.leader.onAppend(2, progress);
    const batch = { key: 4, version: 0, term: 1, logsSuccess };
    const run = new BatchRun(
      ['new'],
      (value) => ({ value }),
      () => {},
    );
    expect(check.settle(batch, run)).toBe(false);
    const failures = { from: 4, to: 5, batches: [[4, [0]]] };
    const round = Number(notices[0]?.round);
    check.onNotice(0, { kind: 'failures', round, version: 0, next: 5, state: 'running', failures });
    check.settle(batch, run);
    expect(run.failed).toEqual([0]);
  },
);

it('a follower runs no batch before it has the entries that its leader has discarded', () => {
  const { check: leader, raft } = follower('leader');
  raft.durable.log = { baseIndex: 9, baseTerm: 2, entries: [], length: 0 };
  raft.replica.applied = 9;
  const { check } = follower();
  check.leader.onAppend(2, leader.progress);
  const run = new BatchRun(['new'], (value) => ({ value }));
  expect(check.settle({ key: 4, version: 0, term: 1, logsSuccess: false }, run)).toBe(false);
  expect(run.outcomes).toEqual([]);
});

it("a former leader whose unconfirmed command has failed learns that before it takes a leader's snapshot", () => {
  const { check, notices, raft } = follower('leader');
  const warning = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warning.mockRestore());
  check.settle(
    { key: 4, version: 0, term: 2, logsSuccess: true },
    new BatchRun(['new'], (value) => ({ value })),
  );
  raft.replica.applied = 4;
  const released: boolean[] = [];
  check.whenFinal((isFinal) => released.push(isFinal));
  check.compareUnconfirmed(0);
  expect(notices).toEqual([{ kind: 'get-failures', round: 0, from: 4 }]);
  const failures = { from: 4, to: 50, batches: [[4, [0]]] };
  check.onNotice(0, { kind: 'failures', round: 0, version: 0, next: 50, state: 'running', failures });
  expect({ differs: check.differs, released }).toEqual({ differs: true, released: [false] });
});

it.each([
  ['is suspended', [5, 0, 0], true],
  ['asks first if the log may lack its failure', [5, 0, 5], false],
] as const)(
  'a follower that cannot apply a command which its leader has passed %s',
  (_, progress, isSuspended) => {
    const { check } = follower();
    const warning = vi.spyOn(process, 'emitWarning').mockReturnValue();
    onTestFinished(() => warning.mockRestore());
    check.leader.onAppend(2, progress);
    const run = new BatchRun(['new'], () => {
      throw new Error('unknown');
    });
    check.settle({ key: 4, version: 0, term: 2, logsSuccess: false }, run);
    expect(check.suspension !== null).toBe(isSuspended);
  },
);

it.each([
  ['hands over to an older voter for which it has thrown', 1, 1, 'waiting', 0, false, [[0]]],
  ['waits for an older voter that has yet to try it', 1, 1, 'running', 0, false, []],
  ['hands over to that voter if it takes long', 1, 1, 'running', 2_000, false, [[0]]],
  ['applies it if all voters are upgraded', 1, 2, 'waiting', 0, true, []],
  ['applies it if a leader in between may have done so', 0, 1, 'waiting', 0, true, []],
] as const)(
  'an upgraded leader that inherits a command from release 0.4.0 %s',
  (_, term, version, state, delay, isApplied, handovers) => {
    const now = vi.spyOn(performance, 'now').mockReturnValue(0);
    onTestFinished(() => now.mockRestore());
    const { check, notices, handOver } = follower('leader', 2);
    const batch = { key: 3, version: 1, term };
    const run = new BatchRun(['new'], (value) => ({ value }));
    check.settle(batch, run);
    const failures = { from: 3, to: 3, batches: [] };
    check.onNotice(0, {
      kind: 'failures',
      round: Number(notices[0]?.round),
      version,
      next: 3,
      state,
      failures,
    });
    if (delay > 0) check.settle(batch, run);
    now.mockReturnValue(delay);
    expect(check.settle(batch, run)).toBe(isApplied);
    expect(handOver.mock.calls).toEqual(handovers);
  },
);

it('an upgraded leader that keeps waiting for an older voter warns once', () => {
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => void vi.restoreAllMocks());
  const { check, notices } = follower('leader', 2);
  const run = new BatchRun(['new'], (value) => ({ value }));
  const settle = () => check.settle({ key: 3, version: 1, term: 1 }, run);
  settle();
  const report = {
    version: 1,
    next: 3,
    state: 'running',
    failures: { from: 3, to: 3, batches: [] },
  } as const;
  check.onNotice(0, { kind: 'failures', round: Number(notices[0]?.round), ...report });
  for (const ms of [0, 3_001, 9_000]) {
    now.mockReturnValue(ms);
    settle();
  }
  expect(warn.mock.calls).toEqual([[expect.stringContaining('only 0 can tell')]]);
});
