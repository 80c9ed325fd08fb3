import { expect, it } from 'vitest';
import { testHost } from '../../gates/system/test-host.ts';
import { always, defineSystem } from '../../sim/index.ts';
import { openSystem } from './system-backend.ts';

const yieldNow = () => Promise.resolve();

/** Opens a counter whose rule fails at its first request, and whose promise fails at this count. */
function opened(limit: number, properties: string[] | null = null) {
  const rule = always<number>('rule', (world) => (world.state('a') ?? 0) < 1);
  const system = defineSystem({
    nodes: { a: { timers: [], start: () => 0, step: (count: number) => count + 1 } },
    requests: { a: ['add'] },
    faults: [],
    properties: [
      { ...rule, properties: rule.properties.map((info) => ({ ...info, tier: 'conformance' })) },
      always<number>('promise', (world) => (world.state('a') ?? 0) < limit),
    ],
  });
  const loaded = {
    path: './a.ts',
    name: 'a',
    digest: '',
    system,
    programSupport: null,
    reload: null,
    stackOf: () => [],
  };
  return openSystem(
    { loaded, scenario: null },
    { nodes: null, durationMicros: null, config: null, properties },
    testHost(),
  );
}

it.each([
  ['promise', 'it breaks later', opened(2)],
  ['rule', 'no promise breaks', opened(Infinity)],
  ['rule', 'the user has selected it', opened(2, ['rule', 'promise'])],
])('a run and its trace report the %s if %s', async (property, _when, scenario) => {
  const plain = await scenario.prepare(1).run(yieldNow);
  const traced = await scenario.prepare(1).trace(
    () => {},
    () => {},
    yieldNow,
  );
  expect(plain.result.violation?.property).toBe(property);
  expect(traced.result.hash).toBe(plain.result.hash);
});
