import type { Reproduction } from './reproduce.ts';

/**
 * A plan in which the fourth controller bootstraps a second cluster while it is partitioned from the first
 * three.
 */
const SECOND_CLUSTER: readonly string[] = [
  '{ at: 5s, partition: [[ctrl1, ctrl2, ctrl3], [ctrl4]], for: 10s }',
  '{ at: 6s, start: ctrl4 }',
  '{ at: 8s, init: ctrl4 }',
];

/** Returns a reproduction with three controllers and that second cluster. */
export function twoClusters(...faults: readonly string[]): Reproduction {
  return {
    nodes: 3,
    spares: 1,
    workload: '{ clients: 0 }',
    faults: [...SECOND_CLUSTER, ...faults],
  };
}
