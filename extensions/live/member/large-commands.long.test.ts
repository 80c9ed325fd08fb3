import { expect, it } from 'vitest';
import type { Machine } from '../../../core/raft/index.ts';
import { MAX_COMMAND_BYTES } from './command-size.ts';
import { LocalMembers, eventually } from './testing/local-members.ts';
import type { WordList } from './testing/local-members.ts';

/** This machine produces a large log but a small state. */
const machine: Machine<WordList> = {
  initial: [],
  apply: (state, word) => ({ state: [...state, word.slice(0, 1)], result: null }),
  query: (state) => state.length,
};

it('a follower that has missed many of the largest commands catches up', async () => {
  const local = await LocalMembers.named('a', 'b', 'c');
  const start = (name: string): ReturnType<LocalMembers['start']> =>
    local.start(name, { machine, raft: {}, timeout: 100_000 });
  const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);
  await c.propose('first');
  await c.stop();
  // The total exceeds the limit of a connection's send buffer.
  await Promise.all(Array.from({ length: 68 }, () => a.propose('x'.repeat(MAX_COMMAND_BYTES - 2))));
  const again = await start('c');
  await eventually(() => {
    expect(again.leader).not.toBeNull();
  });
  await b.stop();
  // This requires both members to have the whole log.
  await a.propose('last');
  expect(await again.read('count')).toBe(70);
  expect(local.lines.join()).not.toContain('has stopped reading');
});
