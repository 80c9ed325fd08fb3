import { setTimeout as pause } from 'node:timers/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { LocalMembers, eventually } from '../../member/testing/local-members.ts';
import { StreamingHost } from '../streaming/streaming-host.ts';
import { listMachine } from '../testing/list-machine.ts';
import type { List } from '../testing/list-machine.ts';

interface Table {
  id: number;
  rows: Record<number, string>;
}

/** A table whose ids count failed inserts too. Only version 2 knows `delete`, which empties it. */
const table = (version: number, onApply = () => {}) => ({
  apply(state: Table, name: string) {
    onApply();
    if (name === 'delete' && version < 2) throw new Error('unknown');
    if (name === 'delete') return (state.rows = {});
    state.id += 1;
    if (name === '' || Object.values(state.rows).includes(name)) throw new Error('invalid');
    return (state.rows[state.id] = name);
  },
  query: ({ rows }: Table) => rows,
  snapshot: (state: Table) => [state],
  restore: async (items: AsyncIterable<Table>) => (await Array.fromAsync(items))[0] ?? { id: 0, rows: {} },
});

/** Starts the leader a with version 1, and b with version 2. Neither has a `machineVersion`, or compacts its log. */
async function halfUpgraded(onApplyAtB?: () => void) {
  const warnings = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warnings.mockRestore());
  const local = await LocalMembers.named('a', 'b');
  const raft = { ...local.settings('a').raft, snapshotThreshold: 10_000 };
  const [a, b] = await Promise.all([
    local.startStreaming('a', table(1), { raft }),
    local.startStreaming('b', table(2, onApplyAtB), { raft }),
  ]);
  await eventually(() => a.transferLeadership('a'));
  async function rowsAtB() {
    await eventually(() => b.transferLeadership('b'));
    return b.read(null);
  }
  return { propose: (name: string) => a.propose(name).catch(() => null), rowsAtB };
}

it('a member that accepts a failed command keeps what other failed commands have changed', async () => {
  const { propose, rowsAtB } = await halfUpgraded();
  for (const name of ['x', '', 'y']) await propose(name);
  // The second x throws only in a state that the delete has not changed.
  await Promise.all(['delete', 'x', 'delete', '', 'z'].map(propose));
  expect(await rowsAtB()).toEqual({ 1: 'x', 3: 'y', 6: 'z' });
});

it('the work for accepted failed commands is proportional to their number', async () => {
  let calls = 0;
  const { propose, rowsAtB } = await halfUpgraded(() => (calls += 1));
  for (let round = 0; round < 30; round += 1) for (const name of ['', 'delete']) await propose(name);
  await propose('z');
  expect(await rowsAtB()).toEqual({ 31: 'z' });
  expect(calls).toBeLessThan(5 * 30);
});

it('a leader runs no query while it builds its state again, and serves the read afterwards', async () => {
  const opened = vi.spyOn(StreamingHost.prototype, 'open');
  onTestFinished(() => opened.mockRestore());
  const list = listMachine();
  const machine = { ...list, query: vi.fn(list.query.bind(list)), restore: vi.fn(list.restore.bind(list)) };
  const member = await (await LocalMembers.named('a')).startStreaming('a', machine);
  await member.propose('word');
  const { promise: mayRestore, resolve: allowRestore } = Promise.withResolvers<void>();
  machine.restore.mockImplementation((items) => mayRestore.then(() => list.restore(items)));
  (opened.mock.contexts[0] as StreamingHost<List>).discard();
  const read = member.read(null);
  await pause(300);
  const early = machine.query.mock.calls.length;
  allowRestore();
  expect(await read).toEqual(['word']);
  expect(early).toBe(0);
});
