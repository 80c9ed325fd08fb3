import { totalmem } from 'node:os';
import { expect, it, onTestFinished, vi } from 'vitest';
import { defaultMemory, divideMemory, memoryValue } from './search-memory.ts';

const MB = 2 ** 20;

it('reads amounts from 256MB to 16GB', () => {
  expect(['256MB', ' 1.25 gib ', '16G'].map((text) => memoryValue('--memory', text) / MB)).toEqual([
    256, 1280, 16_384,
  ]);
  for (const text of ['255MB', '17GB', '500', '-1GB', '1GBs'])
    expect(() => memoryValue('--memory', text)).toThrow(text);
});

it("takes half of a container's or the machine's memory by default, from 256MB to 4GB", () => {
  const limit = vi.spyOn(process, 'constrainedMemory');
  onTestFinished(() => limit.mockRestore());
  const within = (megabytes: number): number => (limit.mockReturnValue(megabytes * MB), defaultMemory() / MB);
  expect([100, 600, 0].map(within)).toEqual([256, 300, Math.min(4096, totalmem() / MB / 2)]);
});

it.each([
  [540, 8, 0, 60],
  [900, 8, 2, 30],
  [900, 1, 0, 120],
])('divides %i MB for %i jobs into %i threads with caches of %i MB', (megabytes, jobs, threads, cache) => {
  const { memory, ...rest } = divideMemory(megabytes * MB, jobs);
  expect(rest).toEqual({ threads, cacheBytes: cache * MB });
  const share = (memory.log.byteLength + memory.table.byteLength) / (megabytes * MB);
  expect(share > 0.2 && share < 0.5).toBe(true);
});
