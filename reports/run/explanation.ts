import type { Cause, Disturbance, Fault, Micros } from '../../sim/index.ts';
import type { Seed } from '../seed.ts';

/** What experiments have told of the waits of a run. */
export interface Explanation {
  readonly scenario: string;
  /** The scenario that ran under that name instead; absent: none. */
  readonly substitute?: string;
  readonly seed: Seed;
  /** How long clients waited without a fault, at most. Null: nothing could have disturbed them, or time was up before. */
  readonly usual: { readonly start: Micros; readonly outage: Micros; readonly answer: Micros } | null;
  /** Times in which they waited longer, and a long outage that needs no fault, the longest first. */
  readonly waits: readonly ExplainedWait[];
  /** Those whose causes were not found in time. */
  readonly open: readonly OpenWait[];
  /** Runs that were made for it, and how long that took. */
  readonly runs: number;
  readonly realMs: number;
  /** Why the search has ended: because all was known, time was up, or Ctrl-C was pressed. */
  readonly ending: 'complete' | 'time' | 'interrupted';
}

/** A time in which clients waited. */
export interface OpenWait extends Omit<Disturbance, 'clients'> {
  /** Their names. */
  readonly clients: readonly string[];
}

/** Why clients waited. */
export interface ExplainedWait extends OpenWait, Pick<Cause, 'because' | 'since' | 'again' | 'left'> {
  readonly parts: readonly ExplainedPart[];
  readonly remedies: readonly Pick<Cause['remedies'][number], 'setting' | 'value' | 'isTime' | 'isDefault'>[];
}

/** A fault, or what an operator asked for. */
export interface ExplainedPart {
  readonly at: Micros;
  /** Its position among the faults or the requests of the plan. */
  readonly position: number;
  readonly fault?: Fault;
  readonly request?: unknown;
  /** By name of a node that it strikes: the role that this had then, where the role matters and not the name. */
  readonly roles?: Readonly<Record<string, string>>;
  /** What it was, in words. */
  readonly words: string;
}
