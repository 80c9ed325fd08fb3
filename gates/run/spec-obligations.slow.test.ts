import { resolve } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { campaignVerdict } from '../../reports/index.ts';
import { mergeShards } from '../../runner/campaign/shards/merge-shards.ts';
import { gate } from '../gate.ts';
import { testHost } from '../system/test-host.ts';
import { counterSystem } from '../testing/counter-system.ts';
import type { MockInstance } from 'vitest';

const spec = (requests: number) =>
  counterSystem.build({
    ...counterSystem.generate(1),
    plan: {
      faults: [],
      requests: Array.from({ length: requests }, () => ({ at: 1, node: 'counter', body: 'add' })),
    },
  });
const IDLE = { of: fc.constant(0), spec, runs: 2 };
const BUSY = { ...IDLE, of: fc.constant(1) };

let log: MockInstance<(line: string) => void>;
beforeEach(() => {
  log = vi.spyOn(console, 'log').mockReturnValue();
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

it('a gate fails if none of its properties was exercised, and names the lost requests', () => {
  expect(() => gate(IDLE)).toThrow(/VACUOUS[^]*none of them was ever exercised[^]*no request of any plan/);
});

it.each([
  ['one idle run', { ...IDLE, runs: 1 }, 'INCOMPLETE'],
  ['no runs', { ...BUSY, runs: 0 }, 'its option runs is 0'],
])('a gate with %s warns, and fails only if completeness is required', (_name, options, text) => {
  gate(options);
  expect(log.mock.calls.join()).toContain(text);
  expect(() => gate({ ...options, requireComplete: true })).toThrow(text);
});

it.each([
  ['vacuous', 0],
  ['passed', 1],
  ['violated', 1001],
])('merge judges a gate as %s if only its first shard has %i requests', async (outcome, requests) => {
  for (const shard of ['1/2', '2/2']) {
    vi.stubEnv('LOCKSTEP_SHARD', shard);
    const run = () => gate({ ...IDLE, examples: [requests], requireComplete: true });
    const [{ status }] = await Promise.allSettled([Promise.resolve().then(run)]);
    expect(status).toBe(outcome === 'violated' && shard === '1/2' ? 'rejected' : 'fulfilled');
  }
  const files = log.mock.calls
    .flatMap(([line]) => /^Shard .*?: (.*)/.exec(line)?.[1] ?? [])
    .map((file) => resolve(file));
  const merged = mergeShards({ files, page: false, out: 'unused' }, testHost());
  expect(merged.map(({ summary }) => [summary.seeds.done > 1, campaignVerdict(summary).outcome])).toEqual([
    [true, outcome],
  ]);
});
