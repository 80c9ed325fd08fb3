import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import type { ClusterMonitor, View } from '../../../properties/cluster.ts';
import { contextOf } from '../../../system/prepare.ts';
import { watchScenario } from '../../../testing/watch-scenario.ts';
import { MajorityService } from './majority-service.ts';

const END = 40;

/** The first write opens the session. */
const plans = fc.record({
  seed: fc.integer({ min: 1, max: 1000 }),
  patience: fc.integer({ min: 2, max: 12 }),
  queue: fc.integer({ min: 1, max: 6 }),
  times: fc.array(fc.integer({ min: 18_000, max: END * 1000 - 1 }), { minLength: 10, maxLength: 30 }),
  fault: fc.constantFrom('crash: ctrl1', "crash: '@leader'", 'partition: [[ctrl1], [ctrl2], [ctrl3]]'),
  at: fc.integer({ min: 20, max: 35 }),
});

/** Names the outcome of each write, from the client's responses. */
function oracle(view: View, patience: number, outcomes: Map<number, string>): ClusterMonitor {
  const open = new Map<number, { deadline: number }>();
  const blockers = new Map<number, number>();
  return {
    onRequest(_node, id, body) {
      if (body.kind === 'operation' && body.op === 'put')
        open.set(id, { deadline: view.now + patience * SECOND });
    },
    onRespond(_node, id, body) {
      const reason = 'reason' in body ? body.reason : null;
      if (!open.delete(id)) return;
      outcomes.set(id, reason === null ? 'served' : 'failed');
      if (reason === 'OVERLOADED') blockers.set(id, Math.min(...open.keys()));
    },
    onEnd() {
      for (const [id, { deadline }] of open) outcomes.set(id, deadline > view.now ? 'pending' : 'failed');
      for (const [id, blocker] of blockers)
        if (outcomes.get(blocker) === 'pending') outcomes.set(id, 'queueFull');
    },
  };
}

it('each unserved request is counted under its cause', async () => {
  const seen = new Set<string>();
  await fc.assert(
    fc.property(plans, ({ seed, patience, queue, times, fault, at }) => {
      const writes = [15_000, ...times.toSorted((a, b) => a - b)].map(
        (time, index) => `{ at: ${time}ms, client: client1, put: { key: 0, value: ${index + 1} } }`,
      );
      const keys = `cluster: { nodes: 3 }
workload: { clients: 1, rate: 0/s, patience: ${patience}s, queue: ${queue}, attemptTimeout: 1s }
duration: ${END}s
recovery: 0s
faults: [{ at: ${at}s, ${fault} }]
requests: [${writes.join(', ')}]`;
      const outcomes = new Map<number, string>();
      let service: MajorityService | undefined;
      watchScenario(keys, seed, (generated) => [
        (view) => (service = new MajorityService(contextOf(generated), view)),
        (view) => oracle(view, patience, outcomes),
      ]);
      const { expected, inOutages } = service?.result() ?? expect.unreachable();
      // The client's responses do not say whether a request that has timed out was sent.
      const counted = [expected, inOutages].flatMap(({ asked, served, excluded = {} }) => {
        const known = Object.entries({ served, ...excluded, unsent: 0 }).flatMap(([cause, n]) =>
          Array<string>(n).fill(cause),
        );
        return [...known, ...Array<string>(asked - known.length).fill('failed')];
      });
      expect(counted.sort()).toEqual([...outcomes.values()].sort());
      for (const outcome of counted) seen.add(outcome);
    }),
    { seed: 1, numRuns: 60 },
  );
  expect([...seen].sort()).toEqual(['failed', 'pending', 'queueFull', 'served']);
});
