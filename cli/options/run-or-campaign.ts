import { Option } from 'commander';
import { seedsToConfirm } from '../../reports/index.ts';
import { DEFAULT_SYSTEM } from '../default-system.ts';
import { CommandError } from '../command-error.ts';
import { scenarioBesideSystem } from './values.ts';
import { queueAddress } from '../campaign/queue/queue-address.ts';
import { seedsOf, shardValue } from '../campaign/shards/seed-share.ts';
import { DEFAULT_OUT, explainTimeOf, jobsOf, junitOf, outOf, showOf, shrinkTimeOf } from './raw-options.ts';
import type { RawOptions } from './raw-options.ts';
import type { CampaignRequest, RunRequest } from './command-request.ts';
import {
  durationValue,
  integerValue,
  pathValue,
  seedRangeValue,
  seedValue,
  systemValue,
  wordListValue,
} from './values.ts';

/** As in a scenario's file; it keeps a slip of the finger from filling the memory. */
const MAX_NODES = 101;

/** How far a campaign goes that waits for something, where nothing is said: it may never happen. */
const DEFAULT_SEEDS = '1..1000';

/** All options of the whole command; subcommands understand some of them. */
export function runOptions(): Option[] {
  return [
    new Option(
      '--seed [SEED]',
      "one run; an integer from 0 to 2^53−1 or any text (if left out, the scenario's own, or drawn)",
    ),
    new Option(
      '--scenario <NAME>',
      `a name from list scenarios, or the path of a YAML file (default: ${DEFAULT_SYSTEM.catalogue.standard})`,
    ),
    new Option(
      '--system <FILE>',
      'a system of your own: a module such as ./lock.ts (see docs/systems.md; docs/programs.md for an ordinary server)',
    ),
    new Option(
      '--upgrade-from <REF>',
      "begin with the programs of this git tag or commit, and upgrade them to the working tree's (see docs/upgrades.md)",
    ),
    new Option('--nodes <N>', "size of the cluster, instead of the scenario's"),
    new Option(
      '--duration <TIME>',
      "length of the run before its recovery, such as 5m, instead of the scenario's",
    ),
    new Option('--config <FILE>', "a controller's YAML that all nodes run with, instead of the scenario's"),
    new Option('--properties <ID,ID>', 'check only these (see list properties)'),
    new Option('--mutant <ID>', 'with a known bug in the code (see list mutants)'),
    new Option('--trace', 'write the trace of the run even if nothing is violated'),
    new Option(
      '--report',
      'write a page that shows the run in a browser, and its trace, even if nothing is violated; or the page of a campaign',
    ),
    new Option('--seeds <A..B>', 'a campaign: one run for each seed of the range, both ends included'),
    new Option('--shard <K/N>', 'only the K-th of N parts of these seeds, for merge to add up'),
    new Option('--queue <URL>', 'have workers on other machines make the runs (see docs/campaigns.md)'),
    new Option('--for <TIME>', 'a campaign that ends after this real time, such as 10m'),
    new Option(
      '--until-covered',
      `a campaign that ends as soon as every state is seen (default: --seeds ${DEFAULT_SEEDS})`,
    ),
    new Option(
      '--until-failure',
      `a campaign that ends with the first run that fails (default: --seeds ${DEFAULT_SEEDS})`,
    ),
    new Option(
      '--until-sure <K/N>',
      'a campaign that shows with 95 % certainty whether a failure is gone that K of N seeds had',
    ),
    new Option('--jobs <N>', 'runs of a campaign at a time (default: as many as there are processors)'),
    new Option('--resume', 'go on where a campaign with the same options was stopped'),
    new Option('--out <DIR>', `where traces and reports are written (default: ${DEFAULT_OUT})`),
    new Option('--no-shrink', 'do not look for the smallest run that fails in the same way'),
    new Option('--shrink-for <TIME>', 'look no longer than this for each failure (default: 60s)'),
    new Option('--explain', 'find out by experiment why clients waited in a run (see explain)'),
    new Option('--explain-for <TIME>', 'take no longer than this for it (default: 30s)'),
    new Option('--junit <FILE>', 'write JUnit XML, for CI servers to read'),
    new Option('--json', 'one JSON document on stdout and nothing else (with npm run -s)'),
    new Option('--quiet', 'the verdict only'),
    new Option('--verbose', 'all that is known, in tables, before the summary'),
  ];
}

/**
 * What the options ask for where no subcommand is named.
 *
 * @throws {CommandError} of kind `usage`, if they make no sense or do not go together
 */
export function runOrCampaign(raw: RawOptions): RunRequest | CampaignRequest {
  const options = {
    scenario: scenarioOf(raw),
    nodes: raw.nodes === undefined ? null : integerValue('--nodes', raw.nodes, 1, MAX_NODES),
    durationMicros: raw.duration === undefined ? null : durationValue('--duration', raw.duration),
    config: raw.config === undefined ? null : pathValue('--config', raw.config),
    properties: raw.properties === undefined ? null : wordListValue('--properties', raw.properties),
    mutant: raw.mutant ?? null,
    ...(raw.upgradeFrom === undefined ? {} : { upgradeFrom: raw.upgradeFrom }),
    out: outOf(raw),
    shrinkMs: shrinkTimeOf(raw),
    ...(raw.shrinkFor === undefined ? {} : { shrinksAgain: true }),
    junit: junitOf(raw),
    ...showOf(raw),
  };
  if (raw.explainFor !== undefined && raw.explain !== true)
    throw new CommandError('usage', '--explain-for goes with --explain');
  const jobs = jobsOf(raw);
  if (raw.untilSure !== undefined) return runOrCampaign(withConfirmingSeeds(raw.untilSure, raw));
  const openEnd = openEndOf(raw);
  if (raw.shard !== undefined && (raw.seeds === undefined || openEnd !== undefined)) {
    const why = raw.seeds === undefined ? 'needs --seeds' : `does not go with ${String(openEnd)}`;
    throw new CommandError('usage', `--shard ${why}: its parts are parts of a range of seeds`);
  }
  if (raw.queue !== undefined) expectQueueable(raw);
  if (raw.seeds === undefined && openEnd === undefined) {
    if (raw.resume === true)
      throw new CommandError('usage', '--resume goes with a campaign: give its --seeds or its --for, too');
    const seed = raw.seed === undefined || raw.seed === true ? null : seedValue(raw.seed);
    return {
      command: 'run',
      seed,
      trace: raw.trace === true,
      ...(raw.report === true ? { page: true } : {}),
      ...(raw.explain === true ? { explainMs: explainTimeOf(raw.explainFor) } : {}),
      ...options,
    };
  }
  if (raw.explain === true)
    throw new CommandError('usage', '--explain goes with one run, not with a campaign: give its --seed');
  const campaign = raw.seeds === undefined ? String(openEnd) : '--seeds';
  if (raw.seed !== undefined) {
    throw new CommandError(
      'usage',
      `--seed is for one run and ${campaign} for a campaign: give one of the two`,
    );
  }
  if (raw.trace === true) {
    const message = `--trace goes with one run, not with ${campaign}: a campaign writes the traces of its failures`;
    throw new CommandError('usage', message);
  }
  const seeds = raw.seeds ?? (raw.for === undefined ? DEFAULT_SEEDS : undefined);
  const range = seeds === undefined ? { from: 1, to: null } : seedRangeValue(seeds);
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
    untilCovered: raw.untilCovered === true,
    ...(raw.untilFailure === true ? { untilFailure: true } : {}),
    ...(raw.report === true ? { page: true } : {}),
    ...options,
  };
}

/** The option, if there is one, that ends a campaign at a moment that its seeds do not say. */
function openEndOf(raw: RawOptions): string | undefined {
  if (raw.for !== undefined) return '--for';
  if (raw.untilCovered === true) return '--until-covered';
  return raw.untilFailure === true ? '--until-failure' : undefined;
}

function expectQueueable(raw: RawOptions): void {
  if (raw.jobs !== undefined)
    throw new CommandError('usage', '--jobs does not go with --queue: give it to the workers');
  const other = raw.shard === undefined ? openEndOf(raw) : '--shard';
  const why = other !== undefined ? `does not go with ${other}` : 'needs --seeds';
  if (other !== undefined || raw.seeds === undefined)
    throw new CommandError('usage', `--queue ${why}: workers share a range of seeds`);
}

/** The options with the seeds that confirm a fix: others than those that the failure was seen in, as a rule. */
function withConfirmingSeeds(text: string, { untilSure: _, ...raw }: RawOptions): RawOptions {
  const given = (['seed', 'seeds'] as const).find((name) => raw[name] !== undefined);
  const other = given === undefined ? openEndOf(raw) : `--${given}`;
  if (other !== undefined)
    throw new CommandError('usage', `--until-sure decides the seeds: leave out ${other}`);
  const match = /^\s*(\d{1,9})\s*\/\s*(\d{1,9})\s*$/.exec(text);
  const [failures, runs] = [Number(match?.[1]), Number(match?.[2])];
  if (!(failures >= 1 && failures <= runs)) {
    const message = `--until-sure takes how many seeds failed, and of how many, such as 5/200, not '${text}'`;
    throw new CommandError('usage', message);
  }
  return { ...raw, seeds: `${runs + 1}..${runs + seedsToConfirm(failures, runs)}` };
}

/** Options that say something about the clusters that ship. */
const OF_CLUSTERS = ['scenario', 'nodes', 'config'] as const;

function scenarioOf(raw: RawOptions): string {
  if (raw.system === undefined)
    return raw.scenario === undefined
      ? DEFAULT_SYSTEM.catalogue.standard
      : pathValue('--scenario', raw.scenario);
  const other = OF_CLUSTERS.find((name) => raw[name] !== undefined);
  if (other === 'scenario') throw scenarioBesideSystem();
  if (other !== undefined) throw new CommandError('usage', `--${other} does not go with --system`);
  return systemValue(raw.system);
}
