import { expect, it } from 'vitest';
import { NO_HELPERS } from '../../../runner/backend/shrink-search.ts';
import { OutOfTime, orOnTimeout } from '../../../runner/host/time-limit.ts';
import { RunShrinking } from '../../../runner/shrink/run-shrinking.ts';
import { preparedRun } from '../../../runner/run/prepared-run.ts';
import { Sandbox } from '../../../cli/testing/sandbox.ts';
import { SECOND, run } from '../../../sim/index.ts';
import type { PropertyFamily, RunSpec } from '../../../sim/index.ts';
import { generateRun } from '../generate/generate-run.ts';
import { openScenario } from '../generate/testing/open-scenario.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { Candidate } from './candidate.ts';
import { scenarioForm } from '../../system/scenario-form.ts';
import { specOf } from './testing/candidate-spec.ts';

/** A property that is violated as soon as a member takes a step after two seconds. */
const impatient: PropertyFamily<ClusterTypes> = {
  name: 'impatient',
  properties: [{ id: 'log-matching', sentence: 'Nothing happens.', requirements: [], kind: 'always' }],
  monitor: (view, report) => ({
    onStep(node) {
      if (view.now < 2 * SECOND || !view.isMember(node)) return;
      report.violate('log-matching', { node, message: 'It is late.', expected: 'nothing', seen: 'a step' });
    },
  }),
};

/** Runs a candidate with only that property. */
const impatiently = (candidate: Candidate): RunSpec<ClusterTypes> => ({
  ...specOf(candidate),
  families: [impatient],
});

it('a run is shrunk even if its generated values cannot be written to a file', async () => {
  const sandbox = new Sandbox();
  const scenario = { ...openScenario('calm'), workload: { clients: [9, 9], rate: [100, 100] } } as const;
  const generated = generateRun(scenario, 1);
  const { violation } = run(impatiently({ scenario, seed: 1 }));
  if (violation === null) throw new Error('nothing is violated');
  const reduction = scenarioForm.reduce(scenario, generated, violation, '');
  expect(reduction.fileOf(reduction.start)).toBeNull();
  const shrinking = new RunShrinking(reduction.start, {
    ...reduction,
    specOf: impatiently,
    runOf(candidate) {
      const spec = impatiently(candidate);
      const { seed, plan } = spec;
      const run = { scenario: 'calm', seed, plan, properties: [], configuration: {}, spec: () => spec };
      return preparedRun(run, sandbox.host());
    },
  });
  const obstacles = new Set();
  const yieldNow = () => {
    if (typeof shrinking.best === 'string') obstacles.add(shrinking.best);
    return shrinking.attempts < 20 ? Promise.resolve() : Promise.reject(new OutOfTime());
  };
  await orOnTimeout(() => shrinking.reduce(yieldNow, NO_HELPERS), undefined);
  expect([...obstacles]).toEqual(['not-started', 'not-writable']);
  const { best } = shrinking;
  if (typeof best === 'string') throw new Error(best);
  expect(best.file).toContain('properties: [ log-matching ]');
  expect(best.prepared.plan.requests.length).toBeLessThan(generated.plan.requests.length / 10);
  sandbox.remove();
});
