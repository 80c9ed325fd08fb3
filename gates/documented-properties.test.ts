import fc from 'fast-check';
import { expect, it } from 'vitest';
import { DEFAULT_SYSTEM, DOCUMENTED_SCENARIO, documentedRuns } from '../runner/built-in/default-system.ts';
import { scenarioIn } from '../runner/files/scenario-loader.ts';
import { PEER } from '../sim/index.ts';
import type { TimedFault } from '../sim/index.ts';
import { documentedProperties } from './documented-properties.ts';

it('every generated input can be written as a scenario file with the same seed, requests and faults that can hit', () => {
  const { form } = DEFAULT_SYSTEM;
  const gate = documentedProperties();
  const runs = documentedRuns(scenarioIn('documented', DOCUMENTED_SCENARIO, form), 3);
  for (const input of fc.sample(gate.of, { seed: 1, numRuns: 12 })) {
    const scenario = scenarioIn('input.yaml', runs.fileOf(input.seed, input.plan, 'no-crash'), form);
    const { seed, plan, span } = form.inputOf(scenario, scenario.seed ?? 0, {
      nodes: null,
      durationMicros: null,
    });
    const direct = gate.spec(input);
    const isSkipped = ({ after, fault }: TimedFault): boolean =>
      'node' in fault &&
      fault.node === PEER &&
      ['elected', 'snapshot-installed'].includes(after?.state ?? '');
    const faults = direct.plan.faults.filter((each) => !isSkipped(each));
    expect({ seed, plan, span }).toEqual({
      seed: direct.seed,
      plan: { ...direct.plan, faults },
      span: direct.span,
    });
  }
});
