import { existsSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { acceptFileOf } from '../accept-file.ts';
import { checkResult } from '../check-verdict.ts';
import { USUAL_SYSTEM, check } from '../check.ts';
import type { CheckRequest } from '../check.ts';
import type { InPlaceOptions } from '../in-place/check-in-place.ts';
import { lastCheck, lastCheckFile, storeCheck } from '../last-check.ts';
import { checkAnnotations } from '../report/check-annotations.ts';
import { checkDocument } from '../report/check-document.ts';
import { CHECK_SUITE, checkSuite } from '../report/check-suite.ts';
import { checkSummary, checkVerdictLine, warningLines } from '../report/check-summary.ts';
import { COMMAND, emptySuite, resultOf, withActualCommand } from '../../../reports/index.ts';
import { parseShardNumber } from '../../../runner/backend/shard.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import { durationValue } from '../../../runner/host/option-values.ts';
import { EXIT } from '../../../cli/exit-code.ts';
import type { JunitOptions } from '../../../cli/options/command-request.ts';
import { jobsOf, junitOf, outOf } from '../../../cli/options/raw-options.ts';
import { integerValue, systemValue } from '../../../cli/options/values.ts';
import { OUTPUT_OPTIONS } from '../../../cli/subcommand.ts';
import type { Request, Subcommand, SubcommandArguments } from '../../../cli/subcommand.ts';

const DEFAULT_MS = 120_000;
/** Experiments in place take real time. */
const IN_PLACE_DEFAULT_MS = 300_000;
const MAX_SILENCE_MS = 600_000;

/**
 * The subcommand `check`, which finds races and half-finished requests in a service without any invariants.
 */
export const CHECK: Subcommand<Request & CheckRequest & JunitOptions & { readonly isLast: boolean }> = {
  name: 'check',
  about: 'find races and half-finished requests in a service, without invariants',
  positionals: [['[tests...]', 'after --: the test command whose HTTP requests are recorded']],
  options: [
    ['--in-place', 'experiment inside the processes of the tests, on copies of their databases'],
    ['--only <id>', 'with --in-place: look for this finding only'],
    [
      '--since <ref>',
      'with --in-place: give priority to the routes that run files changed since this Git branch or commit',
    ],
    ['--disposable', "with --in-place: the tests' databases may be changed, so make no copies"],
    ['--allow-host <hosts>', 'with --in-place: also use databases on these hosts, separated by commas'],
    [
      '--allow <names>',
      'with --in-place: let the tests reach these hosts, servers and sockets, separated by commas',
    ],
    ['--single-pass', 'with --in-place: never run the tests a second time'],
    [
      '--max-silence <time>',
      'with --in-place: end tests after this long without a request or output (default: 10m)',
    ],
    ['--accept', "add the findings' causes to check.yaml beside the system, so that only new ones fail"],
    ['--last', 'run nothing, and apply --accept, --verbose or --json to the result of the last check'],
    ['--experiments <n>', 'stop after about n experiments, with the same findings on every machine'],
  ],
  accepts: ['system', 'for', 'jobs', 'shard', 'out', 'junit', 'keep', 'requireComplete', ...OUTPUT_OPTIONS],
  describes: {
    system: `the system's module (default: ${USUAL_SYSTEM})`,
    for: 'time limit (default: 2m; with --in-place, 5m)',
    jobs: 'parallel experiments (default: number of processors)',
    shard: 'run only shard K of N of the experiments',
    verbose: 'also print the minor findings, and all calls of each finding',
    keep: 'write the experiment of each finding beside the system, as a regression test',
  },
  help: withActualCommand(`Writes ${USUAL_SYSTEM} from the project's scripts and configuration, if it is missing.
Without a test command, the requests are those of the system's flow, of the last recording, or of
the system's requests. See docs/your-code/check.md.

With --in-place, nothing is simulated, and no system is needed. First read docs/your-code/check-data.md,
which says what can reach your data.

Examples:
  npm run sim -- check --in-place -- npm test
  npm run sim -- check -- npm run test:e2e
  npm run sim -- check --system examples/shop/system.ts

Exit codes: 0 no new major finding, 1 a finding, 4 nothing could be checked, or the check is
incomplete, with --require-complete or with requireComplete: true in check.yaml.
`),
  read: ({ positionals, own, raw }) => ({
    system: raw.system === undefined ? null : systemValue(raw.system),
    tests: positionals,
    forMs:
      raw.for !== undefined
        ? durationValue('--for', raw.for) / 1000
        : own['experiments'] === undefined
          ? own['inPlace'] === true
            ? IN_PLACE_DEFAULT_MS
            : DEFAULT_MS
          : Infinity,
    maxExperiments:
      typeof own['experiments'] === 'string'
        ? integerValue('--experiments', own['experiments'], 1, 1e9)
        : null,
    jobs: jobsOf(raw),
    shard: raw.shard === undefined ? null : parseShardNumber('--shard', raw.shard),
    out: outOf(raw),
    junit: junitOf(raw),
    accepts: own['accept'] === true,
    isLast: isLastOf({ positionals, own, raw }),
    keeps: raw.keep === true,
    inPlace: inPlaceOptionsOf({ positionals, own, raw }),
  }),
  inputs: ({ system }) => [system ?? USUAL_SYSTEM, acceptFileOf(system ?? USUAL_SYSTEM)],
  async execute(request, show, host) {
    if (request.isLast) {
      const last = lastCheck(request, host.directory);
      const verdict = resultOf(last, last.requiresComplete || show.requiresComplete);
      if (show.json) show.document({ ...last.document, verdict });
      else show.lines(show.quiet ? last.quiet : request.verbose === true ? last.verbose : last.summary);
      return EXIT[verdict];
    }
    // A check that ends with an error must not leave an earlier result as the last one.
    const earlier = resolve(host.directory, lastCheckFile(request.out));
    if (existsSync(earlier)) rmSync(earlier);
    show.suiteSoFar(() => emptySuite(CHECK_SUITE));
    const found = await check(request, host);
    const report = { ...found, requiresComplete: found.requiresComplete || show.requiresComplete };
    storeCheck(report, request.out, host.directory);
    show.suite(() => checkSuite(report));
    if (show.json) show.document(checkDocument(report));
    else
      show.lines([
        ...checkAnnotations(report, host),
        ...(show.quiet
          ? [...warningLines(report, show.paint), checkVerdictLine(report, show.paint)]
          : checkSummary(report, show.paint, request.verbose === true)),
      ]);
    return EXIT[checkResult(report)];
  },
};

function isLastOf({ positionals, own, raw }: SubcommandArguments): boolean {
  if (own['last'] !== true) return false;
  const ofRun = {
    'test command': positionals[0],
    '--junit': raw.junit,
    '--keep': raw.keep,
    '--shard': raw.shard,
    '--for': raw.for,
    '--experiments': own['experiments'],
  };
  const [given] = Object.entries(ofRun).find(([, value]) => value !== undefined) ?? [];
  if (given !== undefined) throw new CommandError('usage', `--last runs nothing, so it takes no ${given}`);
  return true;
}

function inPlaceOptionsOf({ positionals, own, raw }: SubcommandArguments): InPlaceOptions | null {
  const { inPlace, only, since, disposable, allowHost, allow, singlePass, maxSilence } = own;
  if (inPlace === undefined) {
    const values = {
      '--only': only,
      '--since': since,
      '--disposable': disposable,
      '--allow-host': allowHost,
      '--allow': allow,
      '--single-pass': singlePass,
      '--max-silence': maxSilence,
    };
    const [given] = Object.entries(values).find(([, value]) => value !== undefined) ?? [];
    if (given === undefined) return null;
    throw new CommandError('usage', `${given} needs --in-place`);
  }
  if (positionals.length === 0)
    throw new CommandError(
      'usage',
      `--in-place needs a test command, as in: ${COMMAND} check --in-place -- npm test`,
    );
  const simulated = (['keep', 'jobs'] as const).find((name) => raw[name] !== undefined);
  if (simulated !== undefined)
    throw new CommandError(
      'usage',
      `--${simulated} is for the simulation, and cannot be combined with --in-place`,
    );
  return {
    only: typeof only === 'string' ? only : null,
    since: typeof since === 'string' ? since : null,
    allowedHosts: typeof allowHost === 'string' ? allowHost.split(',') : [],
    allowed: typeof allow === 'string' ? allow.split(',').map((name) => name.trim()) : [],
    isDisposable: disposable === true,
    isSinglePass: singlePass === true,
    maxSilenceMs:
      typeof maxSilence === 'string' ? durationValue('--max-silence', maxSilence) / 1000 : MAX_SILENCE_MS,
  };
}
