import type { Finding } from '../../checks/property/claim.ts';
import type { Activity, ExpectedService } from './activity.ts';
import type { Outage, Recovery } from './outage.ts';

/** The kind of the finding that a program has exited with an error. */
export const PROGRAM_ENDED = 'program-ended';

/** The kind of the finding that the user's configuration has a defect, or is not simulated as it is stated. */
export const UNUSED_CONFIGURATION = 'unused-configuration';

/** The kind of the finding that planned faults were never injected. */
export const FAULTS_WITHOUT_EFFECT = 'faults-without-effect';

/** The kind of the finding that an outage lasted to the end of a run, which no property forbids. */
export const UNENDED_OUTAGE = 'unended-outage';

/** A group of findings under one heading of the full report. */
export interface FindingSection {
  readonly title: string;
  /** A short summary of the section, such as `2 refused requests`. */
  readonly inShort: string;
  /** The findings, each with a label to print before it, such as a time. The label may be empty. */
  readonly entries: readonly (readonly [
    label: string,
    finding: Pick<Finding, 'text' | 'reason' | 'remedy'>,
  ])[];
}

/** A system's own report of a single run. */
export interface RunAccount {
  /** The findings for the summary, the most useful first. */
  readonly summary: readonly Finding[];
  /** All findings in full, grouped into sections. */
  readonly sections: readonly FindingSection[];
  /**
   * Facts that are reported for every run, keyed by title: `{ servers: [['ctrl1 down at the end of the
   * plan']] }`. The parts of a line are stacked if they do not fit side by side.
   */
  readonly facts: Readonly<Record<string, readonly (readonly string[])[]>>;
  /** Phrases on how the clients were served. They replace the general figures in the summary, which `--verbose` keeps. */
  readonly clients?: readonly string[];
  /** The same report as data: the fields that its findings and its facts add to the command's JSON output. */
  readonly documents: { readonly findings: object; readonly facts: object };
}

/** The counts that a campaign sums over its runs. Each entry aggregates all cases of one kind. */
export interface RunCounts {
  /** The refused requests, grouped by operation and error code. */
  readonly refused?: readonly { readonly verb: string; readonly code: string; readonly times: number }[];
  /** The nodes that were running at the end without being members, grouped by reason. */
  readonly nonMembers?: readonly { readonly status: 'removed' | 'never-joined'; readonly nodes: number }[];
  /** The numbers of requested and of unserved client operations. Absent if all were served. */
  readonly unserved?: { readonly asked: number; readonly unserved: number };
  /** The longest outage of at least one second, if there was one. */
  readonly outage?: Outage;
  /** The slowest recovery from a fault, if a client wanted service after one. */
  readonly recovery?: Recovery;
  /** What happened apart from faults. A kind that did not happen has no entry, or one with 0 times. */
  readonly activity?: readonly Activity[];
  /** By kind of fault: how many have had an effect, if that is known. It replaces the number that was injected. */
  readonly effectiveFaults?: Readonly<Record<string, number>>;
  /** Absent if the system cannot tell which requests it should have served. */
  readonly expectedService?: ExpectedService;
}

/** The kind of the finding that a system has recovered late. If a property has waited for that, its id is the `key`. */
export const SLOW_RECOVERY = 'slow-recovery';
