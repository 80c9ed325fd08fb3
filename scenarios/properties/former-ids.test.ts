import { expect, it } from 'vitest';
import { parseScenario } from '../input/file/parse-scenario.ts';
import { generateRun } from '../runs/generate/generate-run.ts';
import { openScenario } from '../runs/generate/testing/open-scenario.ts';
import { ALL_PROPERTIES, VOCABULARY } from '../system/known-properties.ts';
import { scenarioForm } from '../system/scenario-form.ts';
import { FORMER_IDS } from './former-ids.ts';

const IDS = ALL_PROPERTIES.map(({ id }) => id);

it('each successor is a property', () => {
  expect(Object.keys(FORMER_IDS).filter((id) => !IDS.includes(id))).toEqual([]);
});

it('each former id has one successor, and is no property', () => {
  const names = [...IDS, ...Object.values(FORMER_IDS).flat()];
  expect(names.filter((name, at) => names.indexOf(name) !== at)).toEqual([]);
});

it('a former id in exercise lets a run check its successor, but requires nothing', () => {
  const text =
    'name: x\nsummary: y\nsystem: controllers\nexercise: [conformance, the-dead-are-probed, timers-keep-running]';
  const parsed = parseScenario('x.yaml', text, VOCABULARY);
  const scenario = parsed.ok ? parsed.scenario : expect.fail(text);
  const successor = scenarioForm.propertiesOf(scenario).find(({ id }) => id === 'work-gets-done');
  expect(successor.onlyIfNamed).toBe(false);
  expect(generateRun(scenario, 1).named).toEqual(['work-gets-done']);
  expect(scenarioForm.required(scenario, null)).toEqual([]);
});

it('swarm checks every successor', () => {
  const unchecked = scenarioForm.propertiesOf(openScenario('swarm')).filter(({ onlyIfNamed }) => onlyIfNamed);
  expect(unchecked.filter(({ id }) => id in FORMER_IDS)).toEqual([]);
});
