import { expect, it, vi } from 'vitest';
import { MockProgram } from '../shared/testing/mock-program.ts';
import { AsyncCommits } from './async-commits.ts';
import { messages } from './testing/wire-messages.ts';

it.each([
  ['-c synchronous_commit=off', 1],
  ['', 0],
  [messages('Qset synchronous_commit'), 1],
  [messages('Pset synchronous_commit', 'S'), 1],
  [messages('Bsynchronous_commit', 'Qselect'), 0],
])(
  'holds and flushes commits only after a client has named the setting (case %#)',
  async (request, count) => {
    const server = {
      usesAsyncCommit: false,
      holdCommits: vi.fn(),
      flush: vi.fn(),
      hasUnflushedWal: () => server.flush.mock.calls.length < 2,
    };
    const program = new MockProgram();
    const commits = new AsyncCommits({ server }, program);
    await new AsyncCommits({ server: null }, program).holdIfAsync(request);
    for (const flushes of [1, 2, 2]) {
      await commits.holdIfAsync(request);
      await commits.scheduleFlush((work) => void work());
      await commits.scheduleFlush((work) => void work());
      await program.advance(600_000);
      expect(server.holdCommits).toHaveBeenCalledTimes(count);
      expect(server.flush).toHaveBeenCalledTimes(count * flushes);
    }
  },
);
