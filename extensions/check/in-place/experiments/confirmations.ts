import type { Probe } from '../../experiments/probes/probe.ts';
import { runProbe } from '../../experiments/probes/run-probe.ts';
import { majorFormOf, shownId, signatureOf } from '../../experiments/verdict/finding.ts';
import type { CheckFinding } from '../../experiments/verdict/finding.ts';
import type { InPlaceLab } from './in-place-lab.ts';

/** The maximum number of attempts to confirm a finding. */
const MAX_ATTEMPTS = 2;
/** Timeouts are multiplied by this factor, because recording source lines slows the service down. */
const TIME_FACTOR = 5;
const WITHOUT_TRANSACTION =
  "the request has no lock or transaction, unless the tests' own transaction replaces it";

/**
 * Runs the probe of some findings a second time, with generous timeouts and source lines. The quick search may mistake a
 * token with a timestamp in seconds for a constant, and so report false differences. Here, such a request is repeated
 * in another second.
 */
export class Confirmations {
  /** Whether a major finding has appeared again. */
  hasConfirmed = false;
  /** These three are keyed by signature. */
  private readonly appeared = new Set<string>();
  private readonly refuted = new Set<string>();
  private readonly attempts = new Map<string, number>();

  /** Whether a finding has been confirmed, or has used up its attempts. */
  isSettled(finding: CheckFinding): boolean {
    const signature = signatureOf(finding);
    return this.appeared.has(signature) || (this.attempts.get(signature) ?? 0) >= MAX_ATTEMPTS;
  }

  /** Whether no second run has either reproduced a finding or completed without it. */
  isUndecided(finding: CheckFinding): boolean {
    return !this.refuted.has(signatureOf(finding)) && !this.appeared.has(signatureOf(finding));
  }

  /** Adds to `confirmed` the findings with the ids of the candidates that appear in a second run. */
  async confirm(
    lab: InPlaceLab,
    probe: Probe,
    candidates: readonly CheckFinding[],
    confirmed: CheckFinding[],
  ): Promise<void> {
    const open = candidates.filter((each) => !this.isSettled(each));
    const missing = new Set(open.map(signatureOf));
    if (open[0] === undefined) return;
    for (const signature of missing) this.attempts.set(signature, (this.attempts.get(signature) ?? 0) + 1);
    const mark = ({ ifRead, ...finding }: CheckFinding): CheckFinding => ({
      ...(lab.sharesTransaction && { cause: WITHOUT_TRANSACTION }),
      ...finding,
      ...(ifRead !== undefined && { ifRead: { ...ifRead, finding: mark(ifRead.finding) } }),
      isConfirmed: true,
    });
    const found = (again: CheckFinding): boolean => {
      if (!open.map(shownId).includes(shownId(again))) return true;
      this.appeared.add(signatureOf(again));
      this.hasConfirmed ||= majorFormOf(again) !== undefined;
      confirmed.push(mark(again));
      missing.delete(signatureOf(again));
      return missing.size > 0;
    };
    const { trigger } = majorFormOf(open[0]) ?? open[0];
    const { part, timing, ...rest } = probe;
    const again: Probe = {
      ...rest,
      timing: { silence: TIME_FACTOR * timing.silence, aftermath: TIME_FACTOR * timing.aftermath },
      ...(part === 'best' && { part }),
      ...(trigger !== null && { first: trigger }),
    };
    const known = [...this.appeared].filter((signature) => !signature.startsWith('crash '));
    // A token must not equal one that the test has made, or it would count as a copy of that.
    await lab.leaveSecond(lab.openedAt);
    lab.isConfirming = true;
    try {
      const { skipped, gap } = await runProbe(lab, again, { found, known, wantsSources: true });
      if (skipped === null && gap === undefined) for (const signature of missing) this.refuted.add(signature);
    } finally {
      lab.isConfirming = false;
    }
  }
}

/** Marks a finding as not confirmed, also in the form that it has if its table is read. */
export function asUnconfirmed({ ifRead, ...finding }: CheckFinding): CheckFinding {
  return {
    ...finding,
    ...(ifRead && { ifRead: { ...ifRead, finding: asUnconfirmed(ifRead.finding) } }),
    isConfirmed: false,
  };
}
