import { describe, expect, it } from 'vitest';
import { formatYaml } from '../../../sim/format/yaml/format-yaml.ts';
import { SECOND } from '../../../sim/index.ts';
import { plainConfiguration } from '../configuration/configuration-schema.ts';
import { readController } from '../configuration/read-controller.ts';
import type { Scenario } from '../file/scenario.ts';
import { printScenario } from '../file/scenario-schema.ts';
import { generateRun } from '../../runs/generate/generate-run.ts';
import { settingsOfNode } from '../../nodes/raft-cluster/system.ts';
import { freezeScenario } from '../../runs/shrink/freeze.ts';
import { configurationFiles } from '../../system/configuration-files.ts';
import { scenarioForm } from '../../system/scenario-form.ts';
import { assumedDefaults } from './assumed-defaults.ts';
import { withSetting } from './paths.ts';
import type { Setting, SettingValue } from './setting.ts';
import { SETTINGS } from './table.ts';
import { pathOf, settingValues, valueIn, withStated } from './values.ts';

const BASE: Scenario = { name: 'base', summary: 'base', system: 'controllers', duration: [SECOND, SECOND] };

/** The defaults of a real controller, with a lease that leaves room in both directions. */
const USUAL = settingValues(['real'], ({ key }) => (key === 'leaderLeaseTimeout' ? 2 * SECOND : undefined));

function otherValue(setting: Setting): SettingValue {
  const { type } = setting;
  const usual = valueIn(USUAL, setting);
  if (type.kind === 'boolean') return usual !== true;
  if (type.kind === 'word') return type.words.find((word) => word !== usual);
  return Number(usual ?? 100 * SECOND) + (type.kind === 'duration' ? 7000 : 3);
}

/** Returns a file that states every setting, one of them with another value. */
function fileWith(changed: Setting | null) {
  return SETTINGS.reduce(
    (file, setting) =>
      withStated(file, setting, setting === changed ? otherValue(setting) : valueIn(USUAL, setting)),
    {},
  );
}

function valueOf<Value>(reading: { readonly value: Value } | { readonly mistakes: unknown }): Value {
  if ('value' in reading) return reading.value;
  throw new Error(JSON.stringify(reading.mistakes));
}

function textOf(file: object): string {
  return formatYaml(
    plainConfiguration.print(withSetting(file, ['discovery', 'seeds'], ['tls:a:1', 'tls:b:1'])),
  );
}

function ofRealController(file: object) {
  const { controller, discovery } = valueOf(readController('ctrl.yaml', textOf(file)));
  return { ...controller, discovery };
}

function ofSimulatedController(scenario: Scenario) {
  const run = generateRun(scenario, 1);
  const {
    address: _address,
    discovery,
    ...settings
  } = settingsOfNode({ ...run, client: run.clientSettings }, run.controller, 0);
  return { ...settings, discovery: { bootstrapExpect: discovery.bootstrapExpect, retry: discovery.retry } };
}

function leavesOf(value: unknown, path = ''): string[] {
  if (typeof value !== 'object' || value === null) return [`${path}: ${JSON.stringify(value)}`];
  return Object.entries(value).flatMap(([key, inner]) => leavesOf(inner, `${path}.${key}`));
}

describe.each(SETTINGS.map((setting) => [pathOf(setting).join('.'), setting] as const))(
  '%s',
  (_name, setting) => {
    const file = fileWith(setting);
    const scenario = withSetting(BASE, ['cluster', 'config'], file);

    it('changes exactly one value of a real controller', () => {
      const usual = leavesOf(ofRealController(fileWith(null)));
      const changed = leavesOf(ofRealController(file)).filter((leaf) => !usual.includes(leaf));
      expect(changed).toEqual([expect.stringMatching(`: ${JSON.stringify(otherValue(setting))}$`)]);
    });

    it('means the same in a scenario, under --config and in a shrunk file', () => {
      // A scenario keeps its own discovery settings under --config.
      const discovering = withSetting(
        BASE,
        ['cluster', 'config', 'discovery'],
        scenario.cluster.config.discovery,
      );
      const configured = valueOf(configurationFiles.applied(discovering, 'ctrl.yaml', textOf(file), {}));
      const property = 'one-leader-per-term';
      const frozen = {
        ...freezeScenario(scenario, generateRun(scenario, 1), property),
        shrunkWith: { version: 2, simulator: '0123456789abcdef', property },
      };
      const shrunk = valueOf(scenarioForm.read('shrunk.yaml', printScenario(frozen)));
      const real = ofRealController(file);
      expect([scenario, configured, shrunk].map(ofSimulatedController)).toEqual([real, real, real]);
    });
  },
);

describe('a file that omits a key', () => {
  const simulated = valueOf(configurationFiles.applied(BASE, 'ctrl.yaml', 'v: 3', {}));

  it('gets a note for exactly the defaults in which a real controller differs', () => {
    const real = leavesOf(ofRealController({}));
    const differing = leavesOf(ofSimulatedController(simulated)).filter((leaf) => !real.includes(leaf));
    const notes = assumedDefaults({}, simulated.cluster.config);
    expect(notes).toHaveLength(differing.length);
    expect(notes).toContain(
      'controller.forwarding is not stated: the run assumes true; a real Lockstep controller uses false, and OpenZiti forwards writes',
    );
  });

  it('gets no note once it states them', () => {
    expect(assumedDefaults(fileWith(null), simulated.cluster.config)).toEqual([]);
  });
});
