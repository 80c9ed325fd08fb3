import { appendFile, readFile, readdir, rename, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { RaftMember } from '../member/raft-member.ts';
import { recoverMember, restoreMember } from '../member/recover-member.ts';
import { LocalMembers, eventually } from '../member/testing/local-members.ts';
import { FetchChannel } from './fetch-channel.ts';
import { listMachine, numbersBelow } from './testing/list-machine.ts';
import type { List } from './testing/list-machine.ts';

const MEGABYTE = 'x'.repeat(1_000_000);

/** Proposes the numbers from `first` up to `end`, each with padding. */
async function fill(
  member: Pick<RaftMember<List>, 'propose'>,
  first: number,
  end: number,
  padding = MEGABYTE,
): Promise<void> {
  for (const number of numbersBelow(end).slice(first)) await member.propose(`${number} ${padding}`);
}

/** Waits until a member's local state has these numbers. */
async function hasNumbers(member: RaftMember<List>, count: number): Promise<void> {
  let own: readonly string[] = [];
  const end = member.watch(null, (response) => (own = response));
  await eventually(() => {
    expect(own).toEqual(numbersBelow(count));
  });
  end();
}

/** Records the fetch requests between members, and drops those for which `isLost` returns true. */
function watchFetches(isLost: (request: { offset?: number }) => boolean): void {
  const receive = Object.getOwnPropertyDescriptor(FetchChannel.prototype, 'receive')
    ?.value as FetchChannel['receive'];
  const spy = vi.spyOn(FetchChannel.prototype, 'receive').mockImplementation(function (
    this: FetchChannel,
    from,
    message,
  ) {
    if (message.kind !== 'fetch' || !isLost(message.question as object)) receive.call(this, from, message);
  });
  onTestFinished(() => {
    spy.mockRestore();
  });
}

/** `a` is the only voter, so it stays leader however loaded the machine is. */
const withLearner = { learners: ['b'], raft: {} };

it('a member that stops while fetching a snapshot resumes the download, and then gets the later writes', async () => {
  const local = await LocalMembers.named('a', 'b');
  const a = await local.startStreaming('a', listMachine(), withLearner);
  await fill(a, 0, 30);
  expect(a.metrics().logEntries).toBeLessThan(12);
  const offsets: number[] = [];
  let limit = 3_000_000;
  watchFetches(({ offset }) => offset !== undefined && offsets.push(offset) > 0 && offset > limit);
  const b = await local.startStreaming('b', listMachine(), withLearner);
  await eventually(() => {
    expect(offsets.at(-1)).toBeGreaterThan(limit);
  });
  await b.stop();
  const reached = offsets.splice(0).at(-1);
  limit = Infinity;
  const again = await local.startStreaming('b', listMachine(), withLearner);
  // Later writes lead to a newer snapshot, whose download would begin at its start.
  await eventually(() => {
    expect(offsets[0]).toBe(reached);
  });
  await fill(a, 30, 60);
  await hasNumbers(again, 60);
  await again.stop();
  await hasNumbers(await local.startStreaming('b', listMachine(), withLearner), 60);
  expect(await readdir(local.path('b/machine'))).toHaveLength(1);
});

it('a follower that needs compacted entries fetches only the commands that it lacks', async () => {
  const local = await LocalMembers.named('a', 'b');
  const settings = { ...withLearner, raft: { snapshotThreshold: 5, trailingLogs: 1 } };
  const a = await local.startStreaming('a', listMachine(), settings);
  const b = await local.startStreaming('b', listMachine(), settings);
  await fill(b, 0, 3);
  await fill(b, 3, 20, '');
  await b.stop();
  await fill(a, 20, 60, '');
  const questions: unknown[] = [];
  watchFetches((request) => questions.push(request) < 0);
  const again = await local.startStreaming('b', listMachine(), settings);
  await hasNumbers(again, 60);
  expect(new Set(questions.map((each) => (each as { what: string }).what))).toEqual(new Set(['batches']));
  expect(await again.propose('60')).toBe(61);
});

it('a partly downloaded snapshot that was damaged by a power loss is fetched again', async () => {
  const local = await LocalMembers.named('a', 'b');
  await fill(await local.startStreaming('a', listMachine(), withLearner), 0, 20);
  let lost = 0;
  let isCut = true;
  watchFetches(({ offset = 0 }) => isCut && offset > 0 && (lost += 1) > 0);
  const b = await local.startStreaming('b', listMachine(), withLearner);
  await eventually(() => {
    expect(lost).toBeGreaterThan(0);
  });
  await b.stop();
  isCut = false;
  const files = await readdir(local.path('b/machine'), { recursive: true });
  await appendFile(
    local.path(join('b/machine', files.find((name) => /snapshot-[1-9]/.test(name)) ?? '')),
    Buffer.alloc(100),
  );
  await hasNumbers(await local.startStreaming('b', listMachine(), withLearner), 20);
  expect(local.lines.join()).toContain('and is fetched again');
});

it('a streaming machine can be backed up, restored and recovered, and its previous state is kept', async () => {
  const local = await LocalMembers.named('a', 'b');
  const settings = { raft: { snapshotThreshold: 5, trailingLogs: 1 } };
  const start = (name: string): Promise<RaftMember<List>> =>
    local.startStreaming(name, listMachine(), settings);
  const [a, b] = await Promise.all([start('a'), start('b')]);
  await fill(a, 0, 33, 'x'.repeat(1000));
  const backup = local.path('backup');
  await a.backup(backup);
  await fill(a, 33, 50, '');
  await Promise.all([a.stop(), b.stop()]);

  await writeFile(local.path('cut'), (await readFile(backup)).subarray(0, -1));
  await expect(restoreMember(local.settings('a'), local.path('cut'), () => true)).rejects.toThrow(
    'incomplete or damaged',
  );
  const restored = await restoreMember(local.settings('a'), backup, () => true);
  const alone = await start('a');
  await hasNumbers(alone, 33);
  await fill(alone, 33, 45, 'other');
  await alone.stop();

  const kept = restored?.kept ?? '';
  await rename(kept, local.path('a/member.state'));
  await rename(local.path('a/machine'), local.path('a/mistake'));
  await rename(kept.replace('member.state', 'machine'), local.path('a/machine'));
  await recoverMember(local.settings('a'), () => true);
  await hasNumbers(await start('a'), 50);
  await rename(local.path('b/member.state'), local.path('b/old.state'));
  await hasNumbers(await start('b'), 50);
  expect((await readdir(local.path('b'))).join()).toContain('machine.before-');
});

it('a data directory and a cluster both reject a switch between a plain and a streaming machine', async () => {
  const local = await LocalMembers.named('a', 'b');
  const a = await local.startStreaming('a', listMachine(), withLearner);
  const b = await local.start('b', withLearner);
  await expect(b.stopped).rejects.toThrow('all members of a cluster need the same kind');
  await a.stop();
  await expect(local.start('a')).rejects.toThrow('holds the state of a streaming machine');
  await expect(local.startStreaming('b', listMachine())).rejects.toThrow(
    'holds the state of a plain machine',
  );
  expect(await readFile(local.path('a/member.state'), 'utf8')).toContain('"version":4');
});

it('a streaming machine refuses a command that is not plain data', async () => {
  const a = await (await LocalMembers.named('a')).startStreaming('a', listMachine());
  await expect(a.propose(new Set() as never)).rejects.toThrow('an instance of Set is not plain data');
});

it('a member whose snapshot() throws halts with the reason', async () => {
  const local = await LocalMembers.named('a');
  const snapshot = (): never => {
    throw new Error('no snapshot today');
  };
  const a = await local.startStreaming<List>(
    'a',
    { ...listMachine(), snapshot },
    { raft: { snapshotThreshold: 2 } },
  );
  await fill(a, 0, 10, 'x'.repeat(100)).catch(() => undefined);
  await expect(a.stopped).rejects.toThrow('no snapshot today');
});

it("a plain state larger than a connection's send buffer limit reaches a new member", async () => {
  const local = await LocalMembers.named('a', 'b');
  const settings = { ...withLearner, raft: { snapshotThreshold: 70, trailingLogs: 1 } };
  const a = await local.start('a', settings);
  for (let count = 0; count < 72; count += 1) await a.propose(MEGABYTE);
  const b = await local.start('b', settings);
  expect(await new Promise((resolve) => b.watch('count', resolve))).toBe(72);
  expect((await stat(local.path('b/member.state'))).size).toBeGreaterThan(64 * 1024 * 1024);
  expect(local.lines.filter((line) => !/runs Lockstep|the id of this cluster/.test(line))).toEqual([]);
});
