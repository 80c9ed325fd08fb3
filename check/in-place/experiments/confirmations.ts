import type { Probe } from '../../../experiments/probes/probe.ts';
import { runProbe } from '../../../experiments/probes/run-probe.ts';
import { withRelativeLines } from '../../../experiments/verdict/calls/reported-calls.ts';
import { isListed, shownId } from '../../../experiments/verdict/finding.ts';
import type { CheckFinding } from '../../../experiments/verdict/finding.ts';
import type { ReportedFinding } from '../../check-report.ts';
import { reported } from '../../search/results.ts';
import type { InPlaceLab } from './in-place-lab.ts';

/** The maximum number of attempts to confirm a finding. */
const MAX_ATTEMPTS = 2;
/** Timeouts are multiplied by this factor, because recording source lines slows the service down. */
const TIME_FACTOR = 5;
const WITHOUT_TRANSACTION =
  "the request has no lock or transaction, unless the tests' own transaction replaces it";

/**
 * Returns a finding if it is major. For a minor one, returns the major finding that it becomes if its table turns out
 * to be read.
 */
export const majorFormOf = (finding: CheckFinding): CheckFinding | undefined =>
  finding.harm > 0 ? finding : finding.ifRead?.finding;

/**
 * Returns the key under which a finding is tracked. The id alone is not enough, since a minor and a major finding may
 * share it.
 */
const keyOf = (finding: CheckFinding): string => {
  const major = majorFormOf(finding);
  return major === undefined ? `minor ${shownId(finding)}` : shownId(major);
};

/**
 * Runs the probe of a finding a second time, with generous timeouts and source lines. The quick search may mistake a
 * token with a timestamp in seconds for a constant, and so report false differences. Here, such a request is repeated
 * in another second.
 */
export class Confirmations {
  /** The major findings that have appeared again, by the id that reports show. */
  readonly confirmed = new Map<string, ReportedFinding>();
  private readonly appeared = new Set<string>();
  private readonly refuted = new Set<string>();
  private readonly attempts = new Map<string, number>();
  private readonly directory: string;

  /** Source lines are shown relative to `directory`. */
  constructor(directory: string) {
    this.directory = directory;
  }

  /** Whether a major finding has been confirmed, or has used up its attempts. */
  isSettled(id: string): boolean {
    return this.appeared.has(id) || (this.attempts.get(id) ?? 0) >= MAX_ATTEMPTS;
  }

  /** Whether a second run has completed without reproducing a finding, and no other run has reproduced it. */
  isRefuted(finding: CheckFinding): boolean {
    return this.refuted.has(keyOf(finding)) && !this.appeared.has(keyOf(finding));
  }

  async confirm(lab: InPlaceLab, probe: Probe, candidate: CheckFinding): Promise<void> {
    const key = keyOf(candidate);
    const { trigger } = majorFormOf(candidate) ?? candidate;
    if (this.isSettled(key)) return;
    this.attempts.set(key, (this.attempts.get(key) ?? 0) + 1);
    const { silence, aftermath } = probe.timing;
    const timing = { silence: TIME_FACTOR * silence, aftermath: TIME_FACTOR * aftermath };
    const found = (again: CheckFinding): boolean => {
      if (keyOf(again) !== key) return true;
      this.appeared.add(key);
      const finding = majorFormOf(again);
      if (finding !== undefined)
        this.confirmed.set(
          key,
          reported({
            finding: {
              ...(lab.sharesTransaction && { cause: WITHOUT_TRANSACTION }),
              ...withRelativeLines(finding, this.directory),
            },
            probe,
          }),
        );
      return false;
    };
    const known = [...this.confirmed.keys()].filter(
      (id) => !id.startsWith('crash ') && !isListed(candidate, [id]),
    );
    // A token must not equal one that the test has made, or it would count as a copy of that.
    await lab.leaveSecond(lab.openedAt);
    lab.isConfirming = true;
    try {
      const again = { ...probe, timing, ...(trigger !== null && { first: trigger }) };
      const { skipped, gap } = await runProbe(lab, again, { found, known, wantsSources: true });
      if (skipped === null && gap === undefined) this.refuted.add(key);
    } finally {
      lab.isConfirming = false;
    }
  }
}
