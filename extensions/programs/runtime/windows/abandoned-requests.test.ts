import { expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../../../sim/index.ts';
import type { SystemParts } from '../../../../sim/index.ts';
import { isServed } from '../../properties/responses.ts';
import { observedRun, programWith } from '../../testing/observed-run.ts';
import { loadPrograms } from '../load-programs.ts';
import { httpClient } from '../program.ts';
import { TOO_MANY_CALLS } from '../requests/open-calls.ts';
import { UPGRADE, generatedInputs, isolationAt } from '../testing/service-inputs.ts';
import { withAbandonedRequests } from './abandoned-requests.ts';

const GET = { url: 'http://app:8080/' };
const choices = { kinds: ['abandon'], repeatable: [{ node: 'ann', body: GET }], seeds: 12 } as const;

it('abandons a request more often than a pool has connections, in a sixth of the seeds', () => {
  const counts = generatedInputs(withAbandonedRequests, choices).map(({ plan }) => plan.faults.length);
  expect(counts).toEqual([0, 0, 0, 16, 0, 0, 0, 0, 0, 16, 0, 0]);
});

it('removes the faults that could repair a leak, but no step of a deployment', () => {
  const faults = [UPGRADE, isolationAt(3 * SECOND), isolationAt(11 * SECOND)];
  const plan = generatedInputs(withAbandonedRequests, { ...choices, faults })[3]?.plan;
  expect(plan?.faults.filter(({ fault }) => fault.kind !== 'abandon')).toEqual(faults.slice(0, 2));
});

it('abandons the writes of a workload without repeating them', () => {
  const requests = [{ at: 11 * SECOND, node: 'ann', body: { ...GET, json: { value: 1 } } }];
  const { plan } = generatedInputs(withAbandonedRequests, { ...choices, repeatable: [], requests })[3];
  expect(plan).toMatchObject({ requests, faults: [{ fault: { kind: 'abandon', node: 'ann' } }] });
});

function service(parts: Partial<SystemParts> = {}) {
  const app = programWith(
    `import { createServer } from 'node:http';
    export let left = 0;
    createServer((request, response) => setTimeout(() => { if (request.socket.destroyed) left += 1; response.end(); }, 20)).listen(8080);`,
    { state: ({ left }: { left: number }) => ({ left }) },
  );
  const stays = always<{ left: number }>(
    'no client leaves',
    (world) => (world.state('app')?.left ?? 0) === 0,
  );
  return defineSystem({
    nodes: { app, ann: httpClient() },
    requests: { ann: [GET] },
    properties: [stays],
    duration: 4 * SECOND,
    ...parts,
  });
}

it('lets the handler start, even if the connection is new, and counts the request against no objective', async () => {
  const system = service({ isServed: () => false });
  const { violation, responses } = await observedRun(system, {
    requests: [{ at: SECOND, node: 'ann', body: GET }],
    faults: [{ at: SECOND + 1, fault: { kind: 'abandon', node: 'ann' } }],
  });
  expect(violation?.property).toBe('no-client-leaves');
  expect(responses).toMatchObject([{ error: 'the client has abandoned the request' }]);
  expect(isServed(responses[0])).toBeNull();
  expect(system.clientTerms?.isServed(responses[0])).toBeNull();
});

it("leaves a request that was never sent to the system's own `isServed`", () => {
  const unsent = { error: TOO_MANY_CALLS };
  expect(isServed(unsent)).toBeNull();
  expect(service({ isServed: () => false }).clientTerms?.isServed(unsent)).toBe(false);
});

it.each<[SystemParts['faults'], boolean]>([
  [{}, true],
  [{ except: ['abandon'] }, false],
  [['crash'], false],
  [['abandon'], true],
])('is generated with faults: %j: %s', async (faults, expected) => {
  const system = service({ faults });
  await loadPrograms(system);
  expect(system.generate(4).plan.faults.some(({ fault }) => fault.kind === 'abandon')).toBe(expected);
});
