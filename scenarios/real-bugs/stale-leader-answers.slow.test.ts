import { describe, expect, it } from 'vitest';
import { reproduce } from './testing/reproduce.ts';

describe("from OpenZiti's code: a stale leader responds with 200 for 3 s, so two nodes do at once", () => {
  it.each([1, 2, 3])(
    'no two nodes respond with 200 while leaders are isolated and a balancer checks all nodes (seed %i)',
    (seed) => {
      const run = reproduce(
        {
          nodes: 3,
          network: '{ latency: 1ms..50ms, clientLatency: 1ms..20ms }',
          workload: '{ clients: 2, rate: 4/s, through: balancer, visits: 20/s }',
          duration: '150s',
          more: 'balancer: { profile: fast }',
          faults: [
            "{ at: 15s, isolate: '@leader', for: 15s }",
            // A woken leader meets a health check before its timer only after about one pause in five.
            ...[45, 60, 75, 90, 105].map((at) => `{ at: ${at}s, pause: { node: '@leader', for: 8s } }`),
            "{ at: 125s, isolate: '@leader', for: 10s }",
          ],
        },
        seed,
      );
      const result = run.end('one-answer-200', 'endpoint-exact', 'balancer-follows', 'leader-forgotten');
      expect(result.measures['loadBalancerFailoverMs']).toBeDefined();
    },
  );
});
