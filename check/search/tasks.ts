import type { Snapshot, Step } from '../experiment/flow/step.ts';
import type { Probe, ProbeEnd } from '../experiment/probes/probe.ts';
import type { Survey } from '../experiment/probes/survey.ts';
import type { CheckFinding } from '../experiment/verdict/finding.ts';
import type { RunFiles } from '../../reports/index.ts';

/** What each kind of task is given, and what it returns. All of it is plain data. */
export interface Tasks {
  /** Runs the system's flow or requests, or else these requests. */
  readonly flow: {
    readonly given: { readonly requests: readonly Step['request'][] | null };
    readonly result: { readonly steps: readonly Step[]; readonly endsAt: number };
  };
  /** Finds the tables that change without requests, and names what holds data and cannot be compared. */
  readonly background: {
    readonly given: { readonly state: Snapshot };
    readonly result: { readonly tables: readonly string[]; readonly uncompared: readonly string[] };
  };
  readonly survey: {
    readonly given: {
      readonly step: Pick<Step, 'request' | 'before' | 'status'>;
      readonly ignore: readonly string[];
    };
    readonly result: Survey;
  };
  readonly probe: {
    readonly given: { readonly probe: Probe; readonly known: readonly string[] };
    readonly result: ProbeEnd;
  };
  /** Runs tasks one after the other in a new world, until they have made `maxExperiments`. */
  readonly series: {
    readonly given: { readonly tasks: readonly WarmTask[]; readonly maxExperiments: number };
    readonly result: readonly TaskAnswer<SeriesKind>[];
  };
  /** Runs a written experiment in a new world. Null: it finds nothing. */
  readonly proof: {
    readonly given: { readonly file: string; readonly directory: string };
    readonly result: { readonly finding: CheckFinding; readonly files: RunFiles } | null;
  };
}

/** A task for a worker. */
export type CheckTask<K extends keyof Tasks = keyof Tasks> = {
  readonly [Kind in K]: Tasks[Kind]['given'] & {
    readonly kind: Kind;
    /** What the clocks of its world show at the start, in milliseconds since 1970. */
    readonly startsAt: number;
    /** The variables that the recorded tests have set for the service. */
    readonly variables: Readonly<Record<string, string>>;
    /** It is abandoned after this much real time. */
    readonly forMs: number;
  };
}[K];

/** The kinds of task that a series can have. */
export type SeriesKind = 'background' | 'survey' | 'probe';

/** A task that runs in a world that is kept alive. */
export type WarmTask = CheckTask<'flow' | SeriesKind>;

/** What has come of a task. */
export interface TaskAnswer<K extends keyof Tasks = keyof Tasks> {
  /** Null: it was abandoned, or has failed. */
  readonly done: { readonly result: Tasks[K]['result'] } | null;
  /** Why it has failed, which lies with the system under test. */
  readonly failure: { readonly message: string; readonly notes: readonly string[] } | null;
  /** What a probe has found, also if it did not end. */
  readonly findings: readonly CheckFinding[];
  readonly experiments: number;
  /** Real time that the last start of the service took. */
  readonly startMs: number;
}

/** Does the tasks of a check, `size` of them at a time. */
export interface CheckWorkers {
  readonly size: number;
  /** @throws {CommandError} */
  run<K extends keyof Tasks>(task: CheckTask<K>): Promise<TaskAnswer<K>>;
  /** Abandons the tasks in progress. */
  stop(): void;
  close(): Promise<void>;
}
