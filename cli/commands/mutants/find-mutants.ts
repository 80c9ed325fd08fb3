import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  COMMAND,
  withActualCommand,
  mutantsDocument,
  mutantsReport,
  mutantsSuite,
} from '../../../reports/index.ts';
import type { JunitSuite, MutantFinding, MutantsSummary } from '../../../reports/index.ts';
import { expectMutants } from '../../../runner/backend/expect-mutants.ts';
import { propertiesOf } from '../../../runner/backend/mutant-catalogue.ts';
import type { SimulationBackend } from '../../../runner/backend/simulation-backend.ts';
import { CommandError, reasonOf } from '../../../runner/host/command-error.ts';
import { interruptible } from '../../../runner/host/interrupt.ts';
import { forEachParallel } from '../../../runner/mutants/for-each-parallel.ts';
import type { Stop } from '../../../runner/mutants/for-each-parallel.ts';
import {
  controlCampaigns,
  hashWithoutBug,
  searchForMutant,
  searchOptions,
  seedsFailingWithoutBug,
} from '../../../runner/mutants/mutant-search.ts';
import type { ControlCampaign } from '../../../runner/mutants/mutant-search.ts';
import type { CommandHost } from '../../command-host.ts';
import { EXIT } from '../../exit-code.ts';
import type { ExitCode } from '../../exit-code.ts';
import type { JunitOptions } from '../../options/command-request.ts';
import { jobsOf, junitOf } from '../../options/raw-options.ts';
import { seedRangeValue, systemValue, nameListValue } from '../../options/values.ts';
import type { Printer } from '../../output/printer.ts';
import { workProgress } from '../../progress/progress.ts';
import { OUTPUT_OPTIONS } from '../../subcommand.ts';
import type { Request, Subcommand } from '../../subcommand.ts';

/** The options of the `mutants` command, which measures how quickly mutants are found. */
export interface MutantsRequest extends Request, JunitOptions {
  /** The path of the system module whose bugs are searched for. Default: the built-in system. */
  readonly system?: string;
  /** The ids of the bugs to search for, or null for all. */
  readonly only: readonly string[] | null;
  readonly from: number;
  readonly to: number;
  /** The number of parallel campaigns, or null for one per processor. */
  readonly jobs: number | null;
  /** Whether the first failure of each bug is shrunk. */
  readonly shrink: boolean;
}

/**
 * Runs one campaign for each mutant, and reports how quickly each is found.
 *
 * The unmodified code then runs with the seeds that were needed, because a seed that also fails without the
 * bug proves nothing. For a missed bug, the campaign's hashes with and without it show whether any run
 * reached it.
 *
 * A finding's `first` is null for a missed bug. It is stored before that comparison supplies its `miss`, so
 * Ctrl-C can leave it without one. The command counts as interrupted only if Ctrl-C has left work undone.
 */
export async function findMutants(
  request: MutantsRequest,
  show: Printer,
  host: CommandHost,
  backend: SimulationBackend,
): Promise<ExitCode> {
  const chosen = expectMutants(request.only, '--only', backend.mutants());
  const out = temporaryFolder();
  const { from, to, shrink } = request;
  const jobs = request.jobs ?? host.processors;
  const progress = workProgress(
    { total: chosen.length, forMs: null, what: 'bugs', atMost: false },
    { quiet: request.quiet },
    host,
  );
  const start = host.clock();
  const elapsed = (): number => host.clock() - start;
  const findings = new Map<string, MutantFinding>();
  let missed = 0;
  let interrupted = false;
  const summary = (): MutantsSummary => {
    const found = chosen.flatMap(({ id }) => findings.get(id) ?? []);
    return { seeds: { from, to }, findings: found, realMs: elapsed(), interrupted };
  };
  const suite = (): JunitSuite => {
    const untried = chosen.map(({ id }) => id).filter((id) => !findings.has(id));
    return mutantsSuite(summary(), untried);
  };
  try {
    interrupted = await interruptible(host, async (interrupt) => {
      const search = { from, to, out, shrink };
      // Missed bugs with the same scenario and properties share one campaign without a bug.
      const hashes = new Map<string, Promise<string>>();
      const correctHash = (options: readonly string[], stop: Stop): Promise<string> => {
        const key = options.join(' ');
        return hashes.getOrInsertComputed(key, () => hashWithoutBug(options, search, host, stop));
      };
      await forEachParallel(chosen, jobs, interrupt, async (mutant, stop) => {
        const properties = propertiesOf(mutant);
        const outcome = await unlessStopped(stop, searchForMutant(mutant, properties, search, host, stop));
        if (outcome === null) return;
        const { finding, hash } = outcome;
        findings.set(mutant.id, finding);
        if (finding.first === null) missed += 1;
        progress.update({ done: findings.size, failures: missed, elapsedMs: elapsed() });
        if (finding.first !== null || finding.miss !== undefined) return;
        const correct = await unlessStopped(stop, correctHash(searchOptions(mutant, properties), stop));
        if (correct === null) return;
        findings.set(mutant.id, {
          ...finding,
          miss: { kind: correct === hash ? 'not-reached' : 'not-noticed' },
        });
      });
      const controls = controlCampaigns(chosen, findings);
      let compared = 0;
      await forEachParallel(controls, jobs, interrupt, async (control, stop) => {
        const anyway = seedsFailingWithoutBug(
          control.options,
          { from, to: control.lastSeed, out },
          host,
          stop,
        );
        const wrong = await unlessStopped(stop, anyway);
        if (wrong === null) return;
        if (wrong.length > 0) throw unmodifiedFailureError(request, control, wrong);
        compared += 1;
      });
      const isUnexplained = [...findings.values()].some(
        ({ first, miss }) => first === null && miss === undefined,
      );
      return findings.size < chosen.length || compared < controls.length || isUnexplained;
    });
    progress.end();
    show.suite(suite);
    if (show.json) show.document(mutantsDocument(summary()));
    else show.lines(mutantsReport(summary(), request.quiet, show.paint));
    if (interrupted) return EXIT.interrupted;
    return missed > 0 ? EXIT.violated : EXIT.passed;
  } catch (error) {
    progress.end();
    // The error ends the search, but the earlier results took minutes, so they are still reported.
    show.suiteSoFar(suite);
    if (!show.json && findings.size > 0) show.lines(mutantsReport(summary(), request.quiet, show.paint));
    throw error;
  } finally {
    progress.end();
    rmSync(out, { recursive: true, force: true });
  }
}

function unmodifiedFailureError(
  { system }: MutantsRequest,
  { scenario, options }: ControlCampaign,
  seeds: readonly number[],
): CommandError {
  return new CommandError(
    // Only a failure of the built-in system is a bug in Lockstep.
    system === undefined ? 'internal' : 'system',
    `the unmodified code violates a property of ${scenario} with ${seeds.length === 1 ? 'seed' : 'seeds'} ${seeds.join(', ')}: results for mutants with these seeds are meaningless`,
    {
      notes: [`Reproduce it: ${COMMAND} ${options.join(' ')} --seed ${String(seeds[0])}`],
    },
  );
}

/** Returns null for a campaign that was stopped: it has not tried every seed, so its result or error is discarded. */
async function unlessStopped<T>(stop: Stop, campaign: Promise<T>): Promise<T | null> {
  try {
    const result = await campaign;
    return stop.pressed() ? null : result;
  } catch (error) {
    if (stop.pressed()) return null;
    throw error;
  }
}

/** Creates the folder for the campaigns' output. */
function temporaryFolder(): string {
  try {
    return mkdtempSync(join(tmpdir(), 'lockstep-mutants-'));
  } catch (error) {
    throw new CommandError('output', `cannot create a folder in ${tmpdir()}: ${reasonOf(error)}`);
  }
}

/** The default seed range for each mutant. */
const DEFAULT_SEEDS = '1..200';

/** The subcommand `mutants`, which measures how quickly each mutant is found. */
export const MUTANTS: Subcommand<MutantsRequest> = {
  name: 'mutants',
  about: 'measure how quickly each mutant is found',
  options: [
    ['--only <ID,ID>', 'only these bugs (see list mutants)'],
    ['--shrink', 'shrink the first failure of each (up to a minute per bug)'],
  ],
  accepts: ['system', 'junit', 'seeds', 'jobs', ...OUTPUT_OPTIONS],
  describes: {
    system: 'search for the mutants of your own system',
    seeds: `the seeds of each bug's campaign (default: ${DEFAULT_SEEDS})`,
    jobs: 'parallel campaigns (default: number of processors)',
  },
  help: withActualCommand(`Examples:
  npm run sim -- mutants                           all of them: an hour
  npm run sim -- mutants --only no-noop,apply-twice --seeds 1..20 --shrink
  npm run sim -- --mutant no-noop --seed 1         one run with the bug in the code
  npm run sim -- list mutants

A mutant is a small patch to the system's sources, applied in memory. Each has a scenario
and the properties that are meant to find it: a campaign with these runs on the patched code.
Then the unmodified code runs with the same seeds, and must violate nothing. Exit code 1: a bug was
missed. The report then says whether no run reached it, or no property noticed it.
`),
  read: ({ own: { only, shrink }, raw }) => ({
    ...(raw.system !== undefined && { system: systemValue(raw.system) }),
    only: typeof only === 'string' ? nameListValue('--only', only) : null,
    shrink: shrink === true,
    ...seedRangeValue(raw.seeds ?? DEFAULT_SEEDS),
    jobs: jobsOf(raw),
    junit: junitOf(raw),
  }),
  execute: async (request, show, host, loadBackend) => {
    const backend = await loadBackend();
    const { system } = request;
    return findMutants(
      request,
      show,
      host,
      system === undefined ? backend : await backend.backendFor(system, null),
    );
  },
};
