import type { Micros } from '../../primitives/clock/micros.ts';
import type { NodeIndex } from '../../primitives/process/process.ts';
import { mergeBy } from '../../primitives/values/group-by.ts';

/**
 * - `exempt`: the promise does not apply, for a reason that the simulator knows or that the user has declared.
 * - `undecided`: the promise applies, but an apparent failure has another possible cause, or the wait was given up.
 */
type ExcuseDefinition = {
  /** A phrase that follows the effect: `12 exempt during a fault`. */
  readonly cause: string;
} & (
  | { readonly effect: 'exempt' }
  | {
      readonly effect: 'undecided';
      /** A sentence that names the option that would decide the check. */
      readonly remedy: string;
    }
);

/** A reason for which a check neither holds nor fails. {@link defineExcuse} creates it. */
export type Excuse = ExcuseDefinition & { readonly isDefined: true };

/**
 * Declares an excuse. It must hold only for what its cause can explain, and only while that lasts. The test in
 * `dev/excuses/` fails until a call of `testExcuse` shows that a real bug beside the cause is still reported.
 */
export function defineExcuse<const D extends ExcuseDefinition>(
  definition: D,
): D & { readonly isDefined: true } {
  return { ...definition, isDefined: true };
}

/** How often one excuse was applied to a property. */
export interface ExcusedChecks {
  readonly effect: Excuse['effect'];
  readonly cause: string;
  readonly checks: number;
  /** The duration of the longest one, if each is an {@link Exemption}. */
  readonly longestMs?: number;
  /** In a campaign: the first seed with an exemption of that duration. */
  readonly seedOfLongest?: number | string;
}

/** A period in which a promise would have been violated, had an excuse not applied. */
export interface Exemption {
  readonly cause: string;
  readonly nodes: readonly string[];
  /** What looks like a violation, such as `ctrl2 lists ctrl3 as online`. */
  readonly seen: string;
  /** The true time at which it began, and its duration. One that is open at the end of the run ends there. */
  readonly atMs: number;
  readonly durationMs: number;
  /** What must happen for the promise to hold. */
  readonly obligation: string;
  /** The true time by which that is due. Absent if the obligation names an event instead. */
  readonly deadlineMs?: number;
}

/** What a monitor knows of an {@link Exemption} when it begins. */
export interface ExemptionStart extends Pick<Exemption, 'seen' | 'obligation'> {
  readonly nodes: readonly NodeIndex[];
}

/** An {@link Exemption} that has begun. */
export interface OpenExemption {
  /** Sets or moves its deadline. */
  dueAt(deadline: Micros): void;
  end(): void;
}

/** Sums up the counts of equal causes, in the order in which they first occur. */
export function sumOfExcused(all: readonly ExcusedChecks[]): readonly ExcusedChecks[] {
  const keyOf = ({ effect, cause }: ExcusedChecks): string => `${effect} ${cause}`;
  return mergeBy(all, keyOf, (a, b) => ({
    ...((b.longestMs ?? -1) > (a.longestMs ?? -1) ? b : a),
    checks: a.checks + b.checks,
  }));
}
