import { storedFailure } from '../../../sim/format/scenario/stored-failure.ts';
import type { Range } from '../../../sim/format/yaml/quantity.ts';
import type { Streams } from '../../../sim/index.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { settingAt } from '../../input/settings/paths.ts';
import type { Setting, SettingValue, SettingValues, Use } from '../../input/settings/setting.ts';
import { pathOf, settingValues, valueIn } from '../../input/settings/values.ts';
import { intIn } from './random-values.ts';

/** Returns the uses whose defaults apply to the keys that a scenario omits. */
export function usesOf(scenario: Scenario, system: 'raft' | 'controllers'): readonly Use[] {
  return [
    ...(storedFailure(scenario) === null ? [] : ['shrunk' as const]),
    ...(system === 'raft' ? ['plain' as const] : []),
    'scenario',
  ];
}

/** The parts of {@link SettingValues} that other code has chosen. */
interface Chosen {
  /** The values that are final. */
  readonly drawn: object;
  /** The values that a swarm has drawn for keys that the file may omit. */
  readonly ofSwarm?: object;
}

/** Completes the settings of a run from the table. A stated range is drawn from a stream of its own. */
export function generateSettings(
  scenario: Scenario,
  streams: Streams,
  system: 'raft' | 'controllers',
  { drawn, ofSwarm }: Chosen,
): SettingValues {
  const fromFile = (setting: Setting): SettingValue | undefined => {
    const stated = settingAt(scenario.cluster?.config, pathOf(setting)) as Range | SettingValue | undefined;
    if (typeof stated !== 'object' || stated === null) return stated;
    return intIn(streams.stream(`draw/setting/${setting.field}`), stated);
  };
  return settingValues(
    usesOf(scenario, system),
    (setting) => valueIn(drawn, setting) ?? fromFile(setting) ?? valueIn(ofSwarm, setting),
  );
}
