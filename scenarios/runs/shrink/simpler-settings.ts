import { farFewerItems, rounderTimes } from '../../../sim/index.ts';
import type { Violation } from '../../../sim/index.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import type { Range } from '../../../sim/format/yaml/quantity.ts';
import { SETTINGS } from '../../input/settings/table.ts';
import { pathOf } from '../../input/settings/values.ts';
import { tryScenarios } from './candidate.ts';
import type { Candidate, RunPass } from './candidate.ts';
import { withoutBalancer } from './less-work.ts';
import { keysAt, settingAt, withSetting } from '../../input/settings/paths.ts';
import type { SettingPath } from '../../input/settings/paths.ts';

/** The sections that the shrinker tries to remove as a whole, before it tries their keys one by one. */
const SECTIONS: readonly SettingPath[] = [
  ['discovery'],
  ['cluster', 'starts'],
  ['cluster', 'perNode'],
  ['cluster', 'config'],
  ['cluster', 'config', 'discovery'],
  ['cluster', 'config', 'eviction'],
  ['cluster', 'config', 'controller'],
  ['cluster', 'config', 'raft'],
  ['network'],
  ['clocks'],
];

/** The sections whose keys the shrinker tries to remove one by one. */
const RECORDS: readonly SettingPath[] = [
  ['discovery'],
  ['cluster', 'perNode'],
  ['cluster', 'config', 'discovery'],
  ['cluster', 'config', 'eviction'],
  ['cluster', 'config', 'controller'],
  ['cluster', 'config', 'controller', 'heartbeat'],
  ['cluster', 'config', 'controller', 'join'],
  ['cluster', 'config', 'raft'],
  ['network'],
];

/** The network keys that can only be removed together. */
const REGION_KEYS = ['regions', 'distances'];

/** The workload keys that have a default. */
const CLIENT_KEYS = ['keys', 'visits', 'lists', 'queue', 'patience', 'backoff', 'attemptTimeout'];

/** The latency ranges that the shrinker tries to replace with constants. */
const DELAYS: readonly SettingPath[] = [
  ['network', 'latency'],
  ['network', 'clientLatency'],
  ['disk', 'latency'],
];

/** Returns the paths of the stated keys that have a default. */
function statedKeys(scenario: Scenario): readonly SettingPath[] {
  return [
    ...RECORDS.flatMap((path) =>
      keysAt(scenario, path)
        .filter((key) => !REGION_KEYS.includes(key))
        .map((key) => [...path, key]),
    ),
    ['cluster', 'preferredLeaders'],
    ['disk', 'latency'],
    ...CLIENT_KEYS.map((key) => ['workload', key]),
  ].filter((path) => settingAt(scenario, path) !== undefined);
}

/** A pass that removes many keys of the settings at once, which takes few runs if the failure needs few of them. */
export const farFewerSettings: RunPass = farFewerItems<Candidate, Violation, string>({
  read: ({ scenario }) => statedKeys(scenario).map((path) => path.join('.')),
  write: ({ scenario, seed }, kept) => ({
    scenario: statedKeys(scenario)
      .filter((path) => !kept.some((key) => `${key}.`.startsWith(`${path.join('.')}.`)))
      .reduce((each, path) => withSetting(each, path, undefined), scenario),
    seed,
  }),
});

/**
 * A pass that simplifies the settings: towards the defaults, a network without loss or jitter, and instant
 * saves.
 */
export const simplerSettings: RunPass = tryScenarios(function* ({ candidate: { scenario } }) {
  if (scenario.balancer !== undefined) yield withoutBalancer(scenario);
  const { regions, distances: _distances, ...uniform } = scenario.network ?? {};
  if (regions !== undefined) yield { ...scenario, network: uniform };
  const sections = SECTIONS.filter((path) => settingAt(scenario, path) !== undefined);
  for (const path of [...sections, ...statedKeys(scenario)]) yield withSetting(scenario, path, undefined);
  if (scenario.disk?.latency?.[1] !== 0) yield withSetting(scenario, ['disk', 'latency'], [0, 0]);
  for (const path of DELAYS) yield* constant(scenario, path);
  if (scenario.network?.order === undefined && !isConstant(scenario.network?.latency)) {
    yield withSetting(scenario, ['network', 'order'], 'fifo');
  }
});

function* constant(scenario: Scenario, path: SettingPath): Generator<Scenario> {
  const range = settingAt(scenario, path) as Range | undefined;
  if (range === undefined || isConstant(range)) return;
  const [min, max] = range;
  for (const delay of [max, min, Math.floor((min + max) / 2)])
    yield withSetting(scenario, path, [delay, delay]);
}

function isConstant(range: Range | undefined): boolean {
  return range !== undefined && range[0] === range[1];
}

/** The names of the settings that are durations, which the shrinker tries to round. */
const TIMES: readonly SettingPath[] = [
  ...DELAYS,
  ...SETTINGS.filter(({ type }) => type.kind === 'duration').map((setting) => [
    'cluster',
    'config',
    ...pathOf(setting),
  ]),
  ['workload', 'attemptTimeout'],
];

/** A pass that rounds the settings, which only makes the result easier to read. */
export const rounderSettings: RunPass = tryScenarios(function* ({ candidate: { scenario } }) {
  for (const path of TIMES) {
    const range = settingAt(scenario, path) as Range | undefined;
    if (range === undefined || !isConstant(range)) continue;
    for (const time of rounderTimes(range[0])) yield withSetting(scenario, path, [time, time]);
  }
});
