import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { AnyForm, CommonScenario, NodeConfiguration, ScenarioChoices } from '../../sim/index.ts';
import { configuredScenario } from './configuration-loader.ts';

/** Reads a file as the list of the properties that it rules out. */
const READER: NodeConfiguration<CommonScenario> = {
  targetOf: (file) => file,
  settingsOf: () => ({ mistakes: [] }),
  applied: (value, _file, text) => ({
    value,
    ignored: [{ message: text, line: 1, column: 1, incomplete: true, rulesOut: text.split(' ') }],
  }),
};

it('runs cannot decide what any of their files rules out', () => {
  const directory = mkdtempSync(join(tmpdir(), 'lockstep-configuration-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, 'first'), 'a');
  writeFileSync(join(directory, 'second'), 'a b');
  const [scenario, form] = [{} as CommonScenario, { configuration: READER } as AnyForm];

  const configured = configuredScenario(scenario, ['first', 'second'], form, { directory, environment: {} });

  expect(configured.findingsIn(scenario, {} as ScenarioChoices).ruledOut).toEqual(['a', 'b']);
});
