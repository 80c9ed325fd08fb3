import { currentId, withCurrentIds } from '../../../sim/checks/property/property-selection.ts';
import type { PropertyNames } from '../../../sim/checks/property/property-selection.ts';
import { migrateShrunk } from '../../../sim/format/scenario/migrate-shrunk.ts';
import { settingAt, withSetting } from '../settings/paths.ts';
import type { Scenario } from './scenario.ts';

/** Converts a scenario of any release to the current form. `successors` are the properties that have former ids. */
export function migrateScenario(scenario: Scenario, successors: readonly PropertyNames[]): Scenario {
  return withCurrentProperties(migrateShrunk(scenario, withDefaultsOfVersion1), successors);
}

/** A shrunk scenario of version 1 that omits one of these keys was written before the behaviour existed. */
function withDefaultsOfVersion1(scenario: Scenario): Scenario {
  const { system = 'raft', balancer } = scenario;
  const paths = [
    ...(system === 'raft'
      ? []
      : [
          ['disk', 'groupCommit'],
          ['cluster', 'config', 'controller', 'forwarding'],
        ]),
    ...(balancer === undefined ? [] : [['balancer', 'handshakes']]),
  ];
  return paths.reduce(
    (stated, path) => withSetting(stated, path, settingAt(stated, path) ?? false),
    scenario,
  );
}

/**
 * Replaces the id of each deleted property by that of its successor. `exercise` stays as it is, because the runs that
 * exercised a deleted property need not exercise its successor.
 */
function withCurrentProperties(scenario: Scenario, successors: readonly PropertyNames[]): Scenario {
  const { properties = 'all', shrunkWith } = scenario;
  return {
    ...scenario,
    ...(properties !== 'all' && { properties: withCurrentIds(properties, successors) }),
    ...(shrunkWith && {
      shrunkWith: { ...shrunkWith, property: currentId(shrunkWith.property, successors) },
    }),
  };
}
