import type { Dialogue, Snapshot, Step } from '../experiments/flow/step.ts';
import type { Probe, ProbeEnd, ProbeListener } from '../experiments/probes/probe.ts';
import type { Claim } from '../../../sim/checks/property/claim.ts';
import type { SeenFailure } from '../experiments/lab/seen-failure.ts';
import type { PropertyCoverage } from '../experiments/lab/property-coverage.ts';
import type { IdleBehaviour, Survey } from '../experiments/probes/survey.ts';
import type { CheckFinding } from '../experiments/verdict/finding.ts';
import type { MissingHost } from '../../programs/api/simulation.ts';
import type { RunFiles } from '../../../reports/index.ts';

/**
 * The input and the result of each kind of task. All of it is plain data, because it is sent between threads.
 */
export interface Tasks {
  /**
   * Records the steps of the given requests. If `requests` is null, it runs the system's flow or its own
   * requests.
   */
  readonly flow: {
    readonly given: { readonly requests: readonly Step['request'][] | null };
    readonly result: {
      readonly steps: readonly Step[];
      readonly dialogue: Dialogue;
      readonly endsAt: number;
    };
  };
  /** Finds the tables that change without requests, and names what holds data and cannot be compared. */
  readonly background: {
    readonly given: { readonly state: Snapshot };
    readonly result: IdleBehaviour & {
      readonly uncompared: readonly string[];
      /** The database nodes that cannot be read, because they replicate. */
      readonly unreadDatabases: readonly string[];
    };
  };
  readonly survey: {
    readonly given: {
      readonly step: Pick<Step, 'request' | 'before' | 'status'>;
      readonly ignore: readonly string[];
    };
    readonly result: Survey;
  };
  readonly probe: {
    readonly given: { readonly probe: Probe } & Pick<ProbeListener, 'known' | 'accepted'>;
    readonly result: ProbeEnd;
  };
  /** Runs tasks one after the other in a new world, until they have made `maxExperiments`. */
  readonly series: {
    readonly given: { readonly tasks: readonly WarmTask[]; readonly maxExperiments: number };
    readonly result: readonly TaskResponse<SeriesKind>[];
  };
  /**
   * Runs the module of an experiment in a fresh simulation. The result is null if the finding does not
   * appear.
   */
  readonly proof: {
    readonly given: { readonly file: string; readonly directory: string };
    readonly result: { readonly finding: CheckFinding; readonly files: RunFiles } | null;
  };
}

/** A task for a worker. */
export type CheckTask<K extends keyof Tasks = keyof Tasks> = {
  readonly [Kind in K]: Tasks[Kind]['given'] & {
    readonly kind: Kind;
    /** The time of day at the start of the task's simulation, in milliseconds since 1970. */
    readonly startsAt: number;
    /** The variables that the recorded tests have set for the service. */
    readonly variables: Readonly<Record<string, string>>;
    /** The real time in milliseconds after which the task is abandoned. */
    readonly forMs: number;
  };
}[K];

/** The kinds of task that a series can have. */
export type SeriesKind = 'background' | 'survey' | 'probe';

/** A task that runs in a world that is kept alive. */
export type WarmTask = CheckTask<'flow' | SeriesKind>;

/** A worker's response to a task. */
export interface TaskResponse<K extends keyof Tasks = keyof Tasks> {
  /** The task's result, or null if it was abandoned or has failed. */
  readonly done: { readonly result: Tasks[K]['result'] } | null;
  /** The error of the system under test that made the task fail, if any. */
  readonly failure: { readonly message: string; readonly notes: readonly string[] } | null;
  /** The findings of a probe, including those of one that was abandoned. */
  readonly findings: readonly CheckFinding[];
  /** The hosts that requests have failed to find in the task's simulation. */
  readonly missingHosts?: readonly MissingHost[];
  /** What leaves the check incomplete in that simulation, such as a missing addon. */
  readonly gaps?: readonly Claim[];
  /** The crashes and violations during the task. Those of a flow are in its steps. */
  readonly failures?: readonly SeenFailure[];
  /** What that simulation has checked of the system's own properties. */
  readonly coverage?: readonly PropertyCoverage[];
  readonly experiments: number;
  /** The real time that the last start of the service took, in milliseconds. */
  readonly startMs: number;
}

/** A pool that runs the tasks of a check, `size` of them at a time. */
export interface CheckWorkers {
  readonly size: number;
  /**
   * Runs a task on the next free worker.
   *
   * @throws {CommandError} if the system cannot be simulated
   */
  run<K extends keyof Tasks>(task: CheckTask<K>): Promise<TaskResponse<K>>;
  /** Abandons the tasks in progress. */
  stop(): void;
  close(): Promise<void>;
}
