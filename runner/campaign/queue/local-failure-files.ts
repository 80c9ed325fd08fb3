import type { CampaignFailure, CampaignSummary } from '../../../reports/index.ts';
import { FailureList } from '../../../reports/index.ts';
import { CommandError } from '../../host/command-error.ts';
import { deservesFiles } from '../../run/failure-files.ts';
import type { Host } from '../../host/host.ts';
import type { Interrupt } from '../../host/interrupt.ts';
import type { SimulationBackend } from '../../backend/simulation-backend.ts';
import { singleThreadPool } from '../workers/single-thread-pool.ts';
import type { CampaignSetup, WorkerPool } from '../workers/worker-pool.ts';

/**
 * Writes the traces and reports of the `wanted` failures on this machine, which by default are those that remote workers
 * have only reported. Returns the summary with their paths. After Ctrl-C, the remaining failures get no files.
 *
 * @throws {CommandError} of kind `nondeterminism` if a failure has a different result on this machine
 */
export async function withFailureFiles(
  summary: CampaignSummary,
  setup: CampaignSetup,
  host: Host,
  backend: Pick<SimulationBackend, 'open'>,
  interrupt: Interrupt,
  wanted = failuresNeedingFiles(summary.failures),
): Promise<CampaignSummary> {
  if (wanted.size === 0) return summary;
  const pool = singleThreadPool(setup, host, backend, interrupt);
  const failures: CampaignFailure[] = [];
  for (const failure of summary.failures)
    failures.push(
      wanted.has(failure) && !interrupt.pressed()
        ? await withFiles(failure, setup, pool, failures.length > 0)
        : failure,
    );
  return { ...summary, failures };
}

async function withFiles(
  failure: CampaignFailure,
  { scenario }: CampaignSetup,
  pool: WorkerPool,
  isBrief: boolean,
): Promise<CampaignFailure> {
  const { seed, events } = failure;
  if (typeof seed !== 'number') return failure;
  const { runs, fault } = await pool.runs({ from: seed, to: seed });
  if (fault?.kind === 'interrupted') return failure;
  if (fault !== null) throw fault;
  const [run] = runs;
  const { violation = null, events: eventsHere = 0 } = run?.result ?? {};
  if (run === undefined || violation === null || eventsHere !== events)
    throw new CommandError(
      'nondeterminism',
      `seed ${seed} of ${scenario} gave different results: violated after ${events} events on a worker, and ${violation === null ? 'passed' : 'violated'} after ${eventsHere} here`,
    );
  try {
    const { chain, ...files } = await pool.files(run, isBrief);
    return { ...failure, files, ...(chain === undefined || isBrief ? {} : { chain }) };
  } catch (error) {
    if (error instanceof CommandError && error.kind === 'interrupted') return failure;
    throw error;
  }
}

/** Returns the failures for which a campaign on a single machine would have written files. */
function failuresNeedingFiles(failures: readonly CampaignFailure[]): ReadonlySet<CampaignFailure> {
  const earlier = new FailureList();
  const wanted = new Set<CampaignFailure>();
  for (const failure of failures) {
    if (deservesFiles(failure.violation, earlier) && failure.files.trace === undefined) wanted.add(failure);
    earlier.add(failure);
  }
  return wanted;
}
