import type { Claim } from '../../../sim/index.ts';
import { unproven } from '../check-report.ts';
import type { SeenFailure } from '../experiments/lab/seen-failure.ts';
import { crashId } from '../experiments/verdict/finding.ts';
import type { CheckFinding } from '../experiments/verdict/finding.ts';

const violationName = (property: string): string => `violation (${property})`;

/** Keeps account of every crash and violation, so that none passes only because it has not appeared again. */
export class SeenFailures {
  /** What was seen first of each failure, by its name. */
  private readonly seen = new Map<string, string>();
  /** The names of the failures that a finding stands for. */
  private readonly explained = new Set<string>();

  add(failure: SeenFailure): void {
    if (failure.kind === 'crash')
      this.seen.getOrInsert(crashId(failure.crash), `the service has exited with ${failure.crash.error}`);
    else
      this.seen.getOrInsert(
        violationName(failure.property),
        `${failure.property} was violated (${failure.seen})`,
      );
  }

  /** Notes the findings of a probe, and the violated properties that those about wrong data stand for. */
  explain(findings: readonly CheckFinding[], covered: readonly string[] = []): void {
    for (const { id, property } of findings)
      this.explained.add(property === undefined ? id : violationName(property));
    for (const property of covered) this.explained.add(violationName(property));
  }

  /** A gap for each failure that neither a finding nor an entry of the accept file for a finding stands for. */
  gaps(accept: readonly string[]): readonly Claim[] {
    const remedy = "It may only be because Lockstep restores the data, and not the service's memory.";
    return [...this.seen]
      .filter(([name]) => !this.explained.has(name) && !accept.includes(name))
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, text]) => ({
        ...unproven(name, `${text}, but no experiment has reproduced that`),
        remedy,
      }));
  }
}
