import { expect } from 'vitest';
import { watchedScenario } from './watched-scenario.ts';
import type { Attention } from '../attention.ts';

/**
 * Returns the findings after a minute of an otherwise fault-free cluster with the given faults and operator
 * actions.
 */
export function attentionAfter(
  system: string,
  cluster: string,
  faults: readonly string[],
  duration = '60s',
  workload = '{ clients: 1, rate: 1/s }',
): Attention | null {
  const lines = [
    'name: operated',
    'summary: operators change the membership',
    `system: ${system}`,
    `cluster: ${cluster}`,
    `workload: ${workload}`,
    `duration: ${duration}`,
    ...(faults.length === 0 ? [] : ['faults:']),
    ...faults.map((fault) => `  - ${fault}`),
  ];
  const { result, attention } = watchedScenario(lines.join('\n'), 1);
  expect(result.verdict).toBe('passed');
  return attention;
}
