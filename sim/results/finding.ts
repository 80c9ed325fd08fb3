import type { Outage } from './outage.ts';

/** An observation about a run that does not affect its verdict. */
export interface Finding {
  /** Category, the same in every run, such as `slow-disk`. */
  readonly kind: string;
  /** Names of the nodes involved. */
  readonly subjects: readonly string[];
  /** The observation, in one sentence. */
  readonly text: string;
  /** The cause, shown on its own line. */
  readonly reason?: string;
  /** A hint for the fix. */
  readonly remedy?: string;
  /** Number of occurrences. If set, a campaign cites the run with the most; otherwise the first. */
  readonly times?: number;
}

/** Findings below a heading of their own, where a report has all of them. */
export interface FindingSection {
  readonly title: string;
  /** The same in a few words: `2 refused requests`. */
  readonly inShort: string;
  /** Each with what stands before it, such as a time; empty: nothing does. */
  readonly entries: readonly (readonly [
    label: string,
    finding: Pick<Finding, 'text' | 'reason' | 'remedy'>,
  ])[];
}

/** What a system says of a single run in a form of its own. */
export interface RunAccount {
  /** Its findings as a summary has them, the most useful first. */
  readonly summary: readonly Finding[];
  /** The same in full. */
  readonly sections: readonly FindingSection[];
  /**
   * What there is to say of any run, by title: `{ servers: [['ctrl1 down at the end of the plan']] }`. The parts of a line stand below
   * each other where there is no room.
   */
  readonly facts: Readonly<Record<string, readonly (readonly string[])[]>>;
  /** Fields of the JSON document: of what was found, and of what there is to say of any run. */
  readonly documents: { readonly findings: object; readonly facts: object };
}

/** What a campaign adds up over its runs: each entry stands for all that are alike. */
export interface RunCounts {
  /** Requests that were refused, by what was asked for and the reason. */
  readonly refused?: readonly { readonly verb: string; readonly code: string; readonly times: number }[];
  /** Nodes that ran in the end without belonging to the system, by how that came about. */
  readonly nonMembers?: readonly { readonly status: 'removed' | 'never-joined'; readonly nodes: number }[];
  /** Operations of clients; absent: all were served. */
  readonly unserved?: { readonly asked: number; readonly unserved: number };
  /** The longest time of a second or more in which clients asked and none was served; absent: there was none. */
  readonly outage?: Outage;
}
