import type { CampaignFailure, CampaignSummary } from '../../reports/index.ts';
import { signatureOf } from '../../sim/index.ts';
import type { RunOptions } from '../backend/run-request.ts';
import type { OpenScenario } from '../backend/simulation-backend.ts';
import type { Host } from '../host/host.ts';
import type { Interrupt } from '../host/interrupt.ts';
import { isToBeShrunk, shrinkFailure } from './shrink-failure.ts';

/** Kinds of failure that are shrunk, a minute for each. For another one, run its seed. */
const KINDS_SHRUNK = 10;

/** The failures to be shrunk: of each kind the one that came after the fewest events, since it mostly needs least. */
export class SoonestFailures {
  private readonly chosen: ReadonlyMap<string, CampaignFailure>;

  constructor(failures: readonly CampaignFailure[], before?: SoonestFailures) {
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
 * The campaign, with the soonest failure of each kind made small, up to {@link KINDS_SHRUNK}. Nothing is done where it was
 * asked not to, and nothing more once Ctrl-C has been pressed.
 */
export async function withShrunkKinds(
  summary: CampaignSummary,
  scenario: OpenScenario,
  options: RunOptions,
  host: Host,
  interrupt: Pick<Interrupt, 'pressed'>,
): Promise<CampaignSummary> {
  if (!isToBeShrunk(options, scenario)) return summary;
  const soonest = new SoonestFailures(summary.failures);
  const failures: CampaignFailure[] = [];
  for (const failure of summary.failures) {
    const { seed, violation } = failure;
    if (!soonest.has(failure) || interrupt.pressed()) {
      failures.push(failure);
      continue;
    }
    host.progress.shrinkingFailure(seed, violation.property, options.shrinkMs);
    const failed = { prepared: scenario.prepare(seed), violation };
    const shrunk = await shrinkFailure(failed, scenario, options, host, interrupt);
    failures.push(shrunk === null ? failure : { ...failure, shrunk });
  }
  return { ...summary, failures };
}
