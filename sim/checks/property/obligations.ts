import { MILLISECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import { formatDuration } from '../../primitives/clock/duration.ts';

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
  /** What is known against the scenario before any run. Default: nothing. */
  readonly doubts?: readonly ObligationResult[];
}

/** The scope of a run without a scenario. */
export const WHOLE_DEFINITION: DefinitionScope = { generatesFaults: true, requests: 'generated' };

/** Whether a run has met an obligation. The verdict is incomplete unless some run has. */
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
  /** Set if it is only a warning that no run has met it. The subject and the reason then form its sentence. */
  readonly isWarning?: true;
  /** The id of the property that is undecided unless some run has met it, if any. */
  readonly property?: string;
  /** Set if a run has shown something to be wrong, so that the verdict is a violation unless some run has met it. */
  readonly isFailure?: true;
  /** Set if it becomes a failure when a variant of its run confirms it. */
  readonly suspicion?: Suspicion;
}

/** Something that looks like a failure, but that a correct system can do too. The `kind` names the run that tells. */
export type Suspicion =
  /** It is confirmed if that run never sees the obligation's subject, and sees `contrary` at `since` or later. See `RunFindings.lastSeen`. */
  | { readonly kind: 'without-faults'; readonly contrary: string; readonly since: Micros }
  /** It is confirmed if the run violates the obligation's property with this cause when it may wait for a recovery. */
  | { readonly kind: 'prolonged'; readonly cause: string };

/** Returns an obligation that no run can meet: a reason to doubt the result as a whole. */
export function doubt(id: string, reason: string, remedy?: string): ObligationResult {
  return { id, isMet: false, reason, ...(remedy !== undefined && { remedy }), isFinal: true };
}

/** Returns an obligation that no run can meet, and that is only a warning. */
export function warning(id: string, reason: string, remedy?: string): ObligationResult {
  return { ...doubt(id, reason, remedy), isWarning: true };
}

/** Explains a number of microseconds that is too small, with the text that its author has probably meant. */
export function unitHint(micros: number): string {
  const meant =
    micros < MILLISECOND ? `'${micros}s' or '${micros}ms'` : `'${formatDuration(micros * MILLISECOND)}'`;
  return `A number counts microseconds. Did you mean ${meant}?`;
}

/** Returns a doubt if the time for faults is so short that its author must have meant seconds. */
export function unitDoubts(id: string, option: string, micros: number): readonly ObligationResult[] {
  // 1 is the usual way to ask for no such time.
  if (!(micros > 1 && micros < MILLISECOND)) return [];
  return [doubt(id, `because its option ${option} is only ${micros} µs`, unitHint(micros))];
}

/** The subject of the obligation that some request of the plan is served. */
export const SERVED_REQUESTS = 'the requests';

/** The words with which the subject of a stated fault begins. */
export const STATED_FAULT = 'the fault at';
