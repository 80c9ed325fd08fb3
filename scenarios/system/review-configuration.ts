import { Document } from 'yaml';
import { problemMessageOf } from '../../sim/format/yaml/problem.ts';
import type { ConfigurationReview } from '../../sim/system/definition/scenario-form.ts';
import { plainConfiguration } from '../input/configuration/configuration-schema.ts';
import type { ControllerConfiguration } from '../input/configuration/configuration-schema.ts';
import { withDefaults } from '../input/configuration/defaults.ts';
import { parseConfiguration } from '../input/configuration/parse-configuration.ts';
import type { Scenario } from '../input/file/scenario.ts';
import { adjustedSettings } from '../runs/generate/adjusted-settings.ts';

/**
 * Writes the settings of a scenario's controllers into a file, as a user who follows the advice of `--vary` would, and
 * checks it. If the scenario has ranges, one file has their lower ends, and another their upper ends.
 */
export function reviewConfiguration(scenario: Scenario): ConfigurationReview {
  // Plain Raft members read no such file.
  if ((scenario.system ?? 'raft') === 'raft') return { errors: [], warnings: [] };
  const adjusted = adjustedSettings(scenario);
  const results = [0, 1].map((end) => {
    const configuration = atEnd(scenario.cluster?.config ?? {}, end) as ControllerConfiguration;
    const file = new Document(plainConfiguration.print(configuration));
    // `--config` states all defaults. This one is checked only if it is stated, so it stays only if it is the user's error.
    const {
      leaderlessEndsAfter: [endsAfter],
      electionTimeout,
      warnWhenLeaderlessFor,
    } = withDefaults(configuration).raft;
    if (file.has('raft') && (endsAfter === electionTimeout[0] || endsAfter <= warnWhenLeaderlessFor[0]))
      file.deleteIn(['raft', 'leaderlessEndsAfter']);
    for (const { key, value } of adjusted) {
      // A file needs some value where the seed decides, and the lease may always equal the heartbeat timeout.
      const stated =
        key === 'leaderLeaseTimeout' ? (value ?? file.getIn(['raft', 'heartbeatTimeout'])) : value;
      if (typeof stated === 'string' && key !== 'retry.max') file.setIn(['raft', key], stated);
    }
    // OpenZiti reads only the newer name of the section.
    return parseConfiguration('controller.yaml', file.toString().replace(/^raft:/m, 'cluster:'));
  });
  return {
    errors: [
      ...new Set(results.flatMap((each) => (each.ok ? each.faults : each.problems).map(problemMessageOf))),
    ],
    warnings: [
      ...new Set(results.flatMap((each) => (each.ok ? each.differences : []).map(({ message }) => message))),
    ],
  };
}

/** Returns settings in which each range is replaced by one of its ends. */
function atEnd(value: unknown, end: number): unknown {
  if (Array.isArray(value)) return typeof value[0] === 'number' ? [value[end], value[end]] : value;
  if (typeof value !== 'object' || value === null) return value;
  const inner = value as Readonly<Record<string, unknown>>;
  return Object.fromEntries(
    Object.keys(inner)
      .sort()
      .map((key) => [key, atEnd(inner[key], end)]),
  );
}
