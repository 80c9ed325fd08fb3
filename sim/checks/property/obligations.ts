import { MILLISECOND } from '../../primitives/clock/micros.ts';
import { formatDuration } from '../../primitives/clock/duration.ts';
import { gap, met, missed, untested, warning } from './claim.ts';
import type { Claim } from './claim.ts';

/** What the user has asked the runs to show, apart from the absence of violations. A trace's header stores it. */
export interface Obligations {
  /** The ids of the properties without whose exercise the result is vacuous. */
  readonly required: readonly string[];
  /** The ids of the properties without whose exercise the result is incomplete. Default: none. */
  readonly expected?: readonly string[];
  /**
   * The faults that must take effect. A list has the positions in the plan of those that the user has stated, and also
   * covers those that the plan has skipped. `some` is for plans that the user's arbitrary has generated. Default: none.
   */
  readonly faults?: readonly number[] | 'some';
  /** The positions among the plan's requests of the stated operations, which must be sent. Default: none. */
  readonly operations?: readonly number[];
  /** The listed steps of the acceptance phase, which must be completed. Default: none. */
  readonly acceptance?: readonly string[];
  /** How much of the system's definition the run follows. Absent if the definition imposes nothing, as on a kept test. */
  readonly definition?: DefinitionScope;
}

/** The parts of a system's definition that a scenario or a gate leaves in force. */
export interface DefinitionScope {
  /** Whether the system generates the faults. */
  readonly generatesFaults: boolean;
  /** Whether the system generates the requests, a scenario lists them, or a scenario does not mention them. */
  readonly requests: 'generated' | 'listed' | 'omitted';
  /** The subjects, reasons and remedies of the warnings about the scenario itself. Default: none. */
  readonly doubts?: readonly { readonly id: string; readonly reason: string; readonly remedy: string }[];
}

/** The scope of a run without a scenario. */
export const WHOLE_DEFINITION: DefinitionScope = { generatesFaults: true, requests: 'generated' };

/** Whether a run has met an obligation: the form in which a user's code makes a claim. The verdict is incomplete unless some run has. */
export interface ObligationResult {
  /** The subject, as reports name it. It is the same in every run. */
  readonly id: string;
  readonly isMet: boolean;
  /** The clause that follows the subject if no run has met it. */
  readonly reason: string;
  /** A sentence that says how to meet it. */
  readonly remedy?: string;
  /** Set if the verdict is vacuous unless some run has met it. */
  readonly isRequired?: true;
  /** Set if no other run can meet it, so that it also counts against a shard. */
  readonly isFinal?: true;
  /** Set if a run can miss it by chance, so that it counts only against a whole campaign without violations. */
  readonly needsCampaign?: true;
  /** Set if it is only a warning that no run has met it. */
  readonly isWarning?: true;
  /** The id of the property that is undecided unless some run has met it, if any. */
  readonly property?: string;
}

/** Converts an obligation to its claim. */
export function claimOfObligation({ id, reason, remedy, property, ...flags }: ObligationResult): Claim {
  if (flags.isMet) return met(id);
  const create = flags.isWarning ? warning : flags.isRequired ? untested : flags.isFinal ? gap : missed;
  return {
    ...create(id, reason, remedy),
    ...(flags.needsCampaign && { scope: 'campaign' }),
    ...(property !== undefined && { property }),
  };
}

/** Explains a number of microseconds that is too small, with the text that its author has probably meant. */
export function unitHint(micros: number): string {
  const meant =
    micros < MILLISECOND ? `'${micros}s' or '${micros}ms'` : `'${formatDuration(micros * MILLISECOND)}'`;
  return `A number counts microseconds. Did you mean ${meant}?`;
}

/** The subject of the claim that no request of the plan is served. */
export const SERVED_REQUESTS = 'the requests';

/** The words with which the subject of a stated fault begins. */
export const STATED_FAULT = 'the fault at';
