import { MILLISECOND } from '../../primitives/clock/micros.ts';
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
  /** The subjects, reasons and remedies of the warnings about the scenario itself. Default: none. */
  readonly doubts?: readonly { readonly id: string; readonly reason: string; readonly remedy: string }[];
}

/** The scope of a run without a scenario. */
export const WHOLE_DEFINITION: DefinitionScope = { generatesFaults: true, requests: 'generated' };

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
