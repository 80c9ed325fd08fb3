import { expect, it } from 'vitest';
import { FakeCluster } from '../../testing/fake-cluster.ts';
import { watchIneffectiveFaults } from './ineffective-faults.ts';

// Each letter is the crash of one node: `i` is injected, `s` is skipped, and `w` waits for its trigger forever.
// The file states those in upper case.
it.each([
  ['', /^$/],
  ['Isw', /^$/],
  ['sw', /^none of the planned faults \(2\) took effect$/],
  ['sW', /^none of the planned faults \(2\) took effect: [^;]*ctrl2[^;]*$/],
  ['ISSWs', /^3 of 4 planned faults did not take effect: .*ctrl2.*ctrl3.*ctrl4[^;]*$/],
  ['iSSSS', /^4 of 4 .*ctrl4[^;]*; and 1 more$/],
])('names at most three stated faults without effect in the plan "%s"', (plan, expected) => {
  const faults = [...plan].map((letter, node) => ({
    letter,
    fault: { kind: 'crash', node: `ctrl${node + 1}` } as const,
  }));
  const stated = [...plan.matchAll(/[A-Z]/g)].map(({ index }) => index);
  const watcher = watchIneffectiveFaults(new FakeCluster({ 'plan.faults': faults, stated }).facts);
  for (const { letter, fault } of faults) {
    if (/s/i.test(letter)) watcher.onFaultSkipped?.(fault);
    else watcher.onArmed?.(fault, fault);
    if (/i/i.test(letter)) watcher.onFault?.(fault, false);
  }
  expect(watcher.findings()[0]?.text ?? '').toMatch(expected);
});
