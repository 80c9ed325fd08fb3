import type { Range } from '../../../sim/format/yaml/quantity.ts';
import type { Streams } from '../../../sim/index.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { settingAt } from '../../input/settings/paths.ts';
import type { Setting, SettingValue, SettingValues } from '../../input/settings/setting.ts';
import { pathOf, settingValues, valueIn } from '../../input/settings/values.ts';
import { intIn } from './random-values.ts';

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
    system === 'raft' ? ['plain', 'scenario'] : ['scenario'],
    (setting) => valueIn(drawn, setting) ?? fromFile(setting) ?? valueIn(ofSwarm, setting),
  );
}
