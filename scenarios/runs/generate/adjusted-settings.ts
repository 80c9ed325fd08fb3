import type { Range } from '../../../sim/format/yaml/quantity.ts';
import { formatDuration, streams as streamsOf } from '../../../sim/index.ts';
import type { AdjustedSetting, Micros } from '../../../sim/index.ts';
import { withDefaults } from '../../input/configuration/defaults.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { generateController } from './controller-settings.ts';
import { generateTiming } from './raft-timing.ts';

/** The number of seeds whose settings are compared with the configuration. */
const SAMPLES = 16;

/** The size of the cluster for which they are drawn. It matters only for what a swarm draws anyway. */
const SIZE = { voters: 3, spares: 0 };

/**
 * Returns the settings that the generator fits to others, as far as runs get another value than a controller would get
 * from a file with the scenario's configuration.
 */
export function adjustedSettings(scenario: Scenario): readonly AdjustedSetting[] {
  const { raft, discovery } = withDefaults(scenario.cluster?.config ?? {});
  const samples = Array.from({ length: SAMPLES }, (_, seed) => {
    const streams = streamsOf(seed);
    const timing = generateTiming(scenario, streams, SIZE.voters, 'controllers');
    return { ...timing, ...generateController(scenario, streams, timing, SIZE) };
  });
  const compare = (
    key: string,
    inFile: Range | undefined,
    inRun: (sample: (typeof samples)[number]) => Micros,
  ): AdjustedSetting[] => {
    const values = [...new Set(samples.map(inRun))];
    if (inFile === undefined || values.every((value) => value >= inFile[0] && value <= inFile[1])) return [];
    const [only, ...others] = values;
    return [{ key, value: only === undefined || others.length > 0 ? null : formatDuration(only) }];
  };
  return [
    ...compare('leaderLeaseTimeout', raft.leaderLeaseTimeout, (run) => run.leaderLeaseTimeout),
    ...compare('heartbeatInterval', raft.heartbeatInterval, (run) => run.heartbeatInterval),
    ...compare(
      'criticalWhenLeaderlessFor',
      raft.criticalWhenLeaderlessFor,
      (run) => run.leaderless.criticalAfter,
    ),
    ...compare('retry.max', discovery.retry.max, (run) => run.retry.max),
  ];
}
