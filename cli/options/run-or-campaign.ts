import { seedsToConfirm } from '../../reports/campaign/confirming-seeds.ts';
import { queueAddress } from '../../runner/backend/queue-address.ts';
import { seedsOf, shardValue } from '../../runner/backend/shard.ts';
import { CommandError } from '../../runner/host/command-error.ts';
import { durationValue } from '../../runner/host/option-values.ts';
import { STANDARD_SCENARIO } from '../../runner/backend/run-request.ts';
import type { RunOptions } from '../../runner/backend/run-request.ts';
import type { CampaignCommand, JunitOptions, RunCommand, ShowOptions } from './command-request.ts';
import { keysOf } from './key-values.ts';
import { jobsOf, junitOf, nearbyOf, outOf, showOptionsOf, shrinkTimeOf } from './raw-options.ts';
import type { RawOptions } from './raw-options.ts';
import {
  integerValue,
  pathValue,
  scenarioWithSystemError,
  seedRangeValue,
  seedValue,
  systemValue,
  nameListValue,
} from './values.ts';

/** The maximum cluster size, as in scenario files. It keeps a typo from exhausting the memory. */
const MAX_NODES = 101;

/**
 * The default seed range of a campaign that runs until a condition is met, such as `--until-reached`. It
 * bounds the campaign, because the condition may never be met.
 */
export const DEFAULT_SEEDS = '1..1000';

/**
 * Converts the options to the request for a run or a campaign, when no subcommand is given.
 *
 * @throws {CommandError} of kind `usage` if the options are invalid or conflict
 */
export function runOrCampaign(raw: RawOptions): RunCommand | CampaignCommand {
  const options = sharedOptionsOf(raw);
  if (raw.keep === true && raw.shrink === false)
    throw new CommandError('usage', '--keep cannot be used with --no-shrink: the test stores the shrunk run');
  const jobs = jobsOf(raw);
  if (raw.untilSure !== undefined) return runOrCampaign(withConfirmingSeeds(raw.untilSure, raw));
  const openEnd = openEndOf(raw);
  if (raw.shard !== undefined && (raw.seeds === undefined || openEnd !== undefined)) {
    const why = raw.seeds === undefined ? 'needs --seeds' : `cannot be used with ${String(openEnd)}`;
    throw new CommandError('usage', `--shard ${why}: shards divide a range of seeds`);
  }
  if (raw.queue !== undefined) expectQueueable(raw);
  if (raw.seeds === undefined && openEnd === undefined) {
    if (raw.resume === true)
      throw new CommandError('usage', '--resume requires a campaign: add its --seeds or --for');
    const seed = raw.seed === undefined || raw.seed === true ? null : seedValue(raw.seed);
    return {
      command: 'run',
      seed,
      trace: raw.trace === true,
      ...(jobs !== null && { jobs }),
      ...nearbyOf(raw),
      ...(raw.report === true ? { page: true } : {}),
      ...options,
    };
  }
  if (raw.nearby !== undefined)
    throw new CommandError('usage', '--nearby requires a single run, not a campaign');
  const campaign = raw.seeds === undefined ? String(openEnd) : '--seeds';
  if (raw.seed !== undefined) {
    throw new CommandError('usage', `--seed is for one run and ${campaign} for a campaign: use only one`);
  }
  if (raw.trace === true) {
    const message = `--trace is for one run, not for ${campaign}: a campaign writes the traces of its failures`;
    throw new CommandError('usage', message);
  }
  const seeds = raw.seeds ?? (raw.for === undefined ? DEFAULT_SEEDS : '1..');
  // Only a time limit can end a range without a last seed.
  const [, first] = (raw.for !== undefined && /^(\d+)\.\.$/.exec(seeds)) || [];
  const range =
    first === undefined ? seedRangeValue(seeds) : { ...seedRangeValue(`${first}..${first}`), to: null };
  const forMs = raw.for === undefined ? null : durationValue('--for', raw.for) / 1000;
  const shard =
    raw.shard === undefined || range.to === null ? null : shardValue(raw.shard, range.from, range.to);
  return {
    command: 'campaign',
    ...(shard === null ? range : { ...seedsOf(shard), shard }),
    ...(raw.queue === undefined ? {} : { queue: queueAddress(raw.queue) }),
    forMs,
    jobs,
    resume: raw.resume === true,
    untilReached: raw.untilReached === true,
    ...(raw.untilFailure === true ? { untilFailure: true } : {}),
    ...(raw.report === true ? { page: true } : {}),
    ...options,
  };
}

/** Parses the options that runs, campaigns and comparisons have in common. */
export function sharedOptionsOf(raw: RawOptions): RunOptions & ShowOptions & JunitOptions {
  return {
    scenario: scenarioOf(raw),
    ...(raw.scenario === STANDARD_SCENARIO &&
      (raw.properties ?? raw.mutant) !== undefined && { keepsScenario: true }),
    nodes: raw.nodes === undefined ? null : integerValue('--nodes', raw.nodes, 1, MAX_NODES),
    durationMicros: raw.duration === undefined ? null : durationValue('--duration', raw.duration),
    config: raw.config?.map((path) => pathValue('--config', path)) ?? null,
    properties: raw.properties === undefined ? null : nameListValue('--properties', raw.properties),
    ...keysOf(raw),
    mutant: raw.mutant ?? null,
    ...(raw.upgradeFrom === undefined ? {} : { upgradeFrom: raw.upgradeFrom }),
    out: outOf(raw),
    shrinkMs: shrinkTimeOf(raw),
    ...((raw.shrinkFor !== undefined || raw.keep === true) && { shrinksAgain: true }),
    ...(raw.keep === true && { keeps: true }),
    ...(raw.coverage === true && { coverage: true }),
    junit: junitOf(raw),
    ...showOptionsOf(raw),
  };
}

/** Returns the option, if any, that can end a campaign before its last seed. */
function openEndOf(raw: RawOptions): string | undefined {
  if (raw.for !== undefined) return '--for';
  if (raw.untilReached === true) return '--until-reached';
  return raw.untilFailure === true ? '--until-failure' : undefined;
}

function expectQueueable(raw: RawOptions): void {
  if (raw.jobs !== undefined)
    throw new CommandError('usage', '--jobs cannot be used with --queue: pass it to the workers');
  if (raw.coverage === true)
    throw new CommandError('usage', '--coverage cannot be used with --queue: divide the seeds with --shard');
  const other = raw.shard === undefined ? openEndOf(raw) : '--shard';
  const why = other !== undefined ? `cannot be used with ${other}` : 'needs --seeds';
  if (other !== undefined || raw.seeds === undefined)
    throw new CommandError('usage', `--queue ${why}: workers share a range of seeds`);
}

/**
 * Replaces `--until-sure` by the seed range that confirms a fix. The range starts after the seeds in which
 * the failure was usually seen.
 */
function withConfirmingSeeds(text: string, { untilSure: _, ...raw }: RawOptions): RawOptions {
  const given = (['seed', 'seeds'] as const).find((name) => raw[name] !== undefined);
  const other = given === undefined ? openEndOf(raw) : `--${given}`;
  if (other !== undefined) throw new CommandError('usage', `--until-sure chooses the seeds: omit ${other}`);
  const match = /^\s*(\d{1,9})\s*\/\s*(\d{1,9})\s*$/.exec(text);
  const [failures, runs] = [Number(match?.[1]), Number(match?.[2])];
  if (!(failures >= 1 && failures <= runs)) {
    const message = `--until-sure takes how many seeds failed, and of how many, such as 5/200, not '${text}'`;
    throw new CommandError('usage', message);
  }
  return { ...raw, seeds: `${runs + 1}..${runs + seedsToConfirm(failures, runs)}` };
}

/** The options that only apply to the built-in clusters. */
const OF_CLUSTERS = ['scenario', 'nodes', 'config'] as const;

function scenarioOf(raw: RawOptions): string {
  if (raw.system === undefined)
    return raw.scenario === undefined ? STANDARD_SCENARIO : pathValue('--scenario', raw.scenario);
  const other = OF_CLUSTERS.find((name) => raw[name] !== undefined);
  if (other === 'scenario') throw scenarioWithSystemError();
  if (other !== undefined) throw new CommandError('usage', `--${other} cannot be used with --system`);
  return systemValue(raw.system);
}
