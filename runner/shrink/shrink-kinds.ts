import type { CampaignFailure, CampaignSummary } from '../../reports/index.ts';
import { signatureOf } from '../../sim/index.ts';
import type { RunOptions } from '../backend/run-request.ts';
import type { OpenScenario } from '../backend/simulation-backend.ts';
import type { Host } from '../host/host.ts';
import type { Interrupt } from '../host/interrupt.ts';
import { isToBeShrunk, shrinkFailure } from './shrink-failure.ts';
import { ShrinkThreads } from './shrink-threads.ts';

/**
 * The maximum number of failure kinds that a campaign shrinks, each with its own budget. To shrink another one,
 * run its seed.
 */
const KINDS_SHRUNK = 10;

/**
 * Selects the failures to shrink: of each kind, the one with the fewest events, since it usually shrinks
 * furthest.
 */
export class ShortestFailures {
  private readonly chosen: ReadonlyMap<string, CampaignFailure>;

  constructor(failures: readonly CampaignFailure[], before?: ShortestFailures) {
    const chosen = new Map(before?.chosen);
    for (const failure of failures) {
      const kind = signatureOf(failure.violation);
      const known = chosen.get(kind);
      if (known === undefined ? chosen.size < KINDS_SHRUNK : failure.events < known.events)
        chosen.set(kind, failure);
    }
    this.chosen = chosen;
  }

  get all(): readonly CampaignFailure[] {
    return [...this.chosen.values()];
  }

  has(failure: CampaignFailure): boolean {
    return this.all.includes(failure);
  }
}

/**
 * Returns the summary with the shortest failure of each kind shrunk, for up to {@link KINDS_SHRUNK} kinds. It
 * does nothing if shrinking is disabled, and stops on Ctrl-C.
 */
export async function withShrunkKinds(
  summary: CampaignSummary,
  scenario: OpenScenario,
  options: RunOptions,
  host: Host,
  interrupt: Pick<Interrupt, 'pressed'>,
): Promise<CampaignSummary> {
  if (!isToBeShrunk(options, scenario)) return summary;
  const soonest = new ShortestFailures(summary.failures);
  const failures: CampaignFailure[] = [];
  const threads = new ShrinkThreads(options, scenario, host);
  try {
    for (const failure of summary.failures) {
      const { seed, violation } = failure;
      if (!soonest.has(failure) || interrupt.pressed()) {
        failures.push(failure);
        continue;
      }
      host.progress.shrinkingFailure(seed, violation.property);
      const failed = { prepared: scenario.prepare(seed), violation };
      const shrunk = await shrinkFailure(failed, scenario, options, host, interrupt, threads);
      failures.push(shrunk === null ? failure : { ...failure, shrunk });
    }
  } finally {
    await threads.close();
  }
  return { ...summary, failures };
}
