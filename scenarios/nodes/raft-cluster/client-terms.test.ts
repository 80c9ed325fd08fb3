import { expect, it } from 'vitest';
import { clientObserver, createWorld } from '../../../sim/index.ts';
import { generateRun } from '../../runs/generate/generate-run.ts';
import { prepare } from '../../system/prepare.ts';
import { scenarioForm } from '../../system/scenario-form.ts';
import { clientTerms } from './client-terms.ts';

it("does not count a balancer's health checks as the requests of clients", () => {
  const keys = 'balancer: { check: http }, workload: { clients: 0 }, duration: 3s, recovery: 1s';
  const reading = scenarioForm.read(
    'idle.yaml',
    `{ name: idle, summary: idle, system: controllers, ${keys} }`,
  );
  if (!('value' in reading)) expect.unreachable(JSON.stringify(reading));
  const run = generateRun(reading.value, 1);
  const serviceWith = (terms: typeof clientTerms) => {
    const observer = clientObserver(run.plan, terms, true);
    const world = createWorld({ ...prepare(run), families: [], watch: observer.watches });
    while (world.step());
    return observer.findings(world.result()).service;
  };
  expect(serviceWith({ ...clientTerms, areAllPlanned: false })?.asked).toBeGreaterThan(0);
  expect(serviceWith(clientTerms)).toBeUndefined();
});
