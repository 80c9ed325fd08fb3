import { appendFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ON_LINUX } from '../../../../../dev/vitest/host.ts';
import { socketPath } from '../testing/local-socket.ts';
import { ServerProcess, nextRoundInput } from './server-process.ts';

/** Creates a server whose supervisor only records its orders, and whose rounds end at once. */
async function created() {
  const orders: string[] = [];
  const supervisor = {
    ...Object.fromEntries(['start', 'restart', 'end'].map((order) => [order, () => orders.push(order)])),
    folder: dirname(socketPath()),
    kind: { programs: 'mock' },
    expectPreloaded: vi.fn(),
    outputOf: () => ['last words'],
    deadline: () => ({ limit: vi.fn(), check: vi.fn() }),
  };
  const server = await ServerProcess.create(supervisor, 'one');
  onTestFinished(() => server.end());
  return { server, orders };
}

it("gives a server its machine's time since the Unix epoch", () => {
  const kernel = { now: 5, random: { int: () => 9 } };
  expect(nextRoundInput({ kernel })).toEqual({ now: Date.UTC(2026, 0, 1, 12) * 1000 + 5, random: 9 });
});

it.runIf(ON_LINUX)('has a clock that goes back only with a restart', async () => {
  const { server, orders } = await created();
  await server.start({ now: 100, random: 1 });
  await expect(server.advanceClock()).rejects.toThrow('the server hangs. Its log ends with:\nlast words');
  server.set({ now: 50, random: 1 });
  server.rounds.due = 130;
  expect(server.now).toBe(100);
  expect(server.microsUntilDue).toBe(30);
  await server.advanceClock(20);
  expect(server.now).toBe(130);
  await server.advanceClock(20);
  expect(server.now).toBe(150);
  expect(server.microsUntilDue).toBe(0);
  await server.start({ now: 10, random: 1 });
  server.end();
  expect(server.now).toBe(10);
  expect(orders).toEqual(['start', 'restart', 'end']);
});

it.runIf(ON_LINUX)(
  'returns each part of the output once, and does not stop a server that has not started',
  async () => {
    const { server, orders } = await created();
    for (const text of ['é', '', 'b']) {
      appendFileSync(`${server.folder}.log`, text);
      expect(server.newOutput()).toBe(text);
    }
    server.end();
    expect(orders).toEqual([]);
  },
);

it.runIf(ON_LINUX)('tells the exit of a server from other errors', async () => {
  const { server, orders } = await created();
  const error = new Error('refused');
  await server.start({ now: 0, random: 1 });
  await expect(server.shutDown(() => Promise.reject(error))).rejects.toBe(error);
  expect(server.explainError(error)).toBe(error);
  await server.shutDown(() => server.rounds.end());
  expect(server.explainError(error)).toEqual(new Error('the server mock has exited: last words'));
  expect(orders).toEqual(['start']);
});
