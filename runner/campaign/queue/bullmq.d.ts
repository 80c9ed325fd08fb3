/**
 * The part of BullMQ 5 and 6 that Lockstep uses. BullMQ is optional: everything except queues compiles and
 * works without it.
 */
declare module 'bullmq' {
  /** The producer side of a queue, which adds and inspects jobs. */
  export class Queue {
    constructor(name: string, options: ConnectionSettings, backend?: BackendFactory);
    on(event: 'error', listener: (error: Error) => void): this;
    waitUntilReady(): Promise<unknown>;
    /** Closes the connection at once, without waiting for pending replies. */
    disconnect(): Promise<void>;
    close(): Promise<void>;
    addBulk(jobs: NewJob[]): Promise<unknown>;
    getJob(id: string): Promise<Job | undefined>;
    getJobs(states: JobState[], start?: number, end?: number, ascending?: boolean): Promise<Job[]>;
    getJobCounts(...states: JobState[]): Promise<Record<string, number>>;
    getWorkersCount(): Promise<number>;
    remove(id: string): Promise<number>;
    /** Appends a line to a job's log, which keeps the last `maxLines` lines. */
    addJobLog(id: string, line: string, maxLines: number): Promise<number>;
    getJobLogs(id: string, start: number): Promise<{ readonly logs: readonly string[] }>;
    /** Stops handing out jobs until the queue is resumed. */
    pause(): Promise<void>;
    resume(): Promise<void>;
    /** Removes the queue with all that is in it. */
    obliterate(options: { readonly force: boolean }): Promise<void>;
  }

  /** The consumer side of a queue, which processes jobs. */
  export class Worker {
    constructor(
      name: string,
      process: (job: Job, token?: string) => Promise<unknown>,
      options: WorkerSettings,
      backend?: BackendFactory,
    );
    on(event: 'error', listener: (error: Error) => void): this;
    on(event: 'completed', listener: () => void): this;
    waitUntilReady(): Promise<unknown>;
    disconnect(): Promise<void>;
    close(force?: boolean): Promise<void>;
  }

  /** A job as it is in the queue. */
  export interface Job {
    readonly name: string;
    readonly data: unknown;
    readonly returnvalue: unknown;
    readonly failedReason?: string;
    readonly finishedOn?: number;
    moveToWait(token?: string): Promise<unknown>;
  }

  /** Thrown by a job that has put itself back into the queue. */
  export class WaitingError extends Error {}

  /** The backend that stores a queue in PostgreSQL instead of Redis. It exists only in BullMQ 6. */
  export const createPostgresBackend: BackendFactory;

  type JobState = 'waiting' | 'prioritized' | 'active' | 'completed' | 'failed';

  /** A job to add to a queue. If a job with the same id exists, that one stays unchanged. */
  export interface NewJob {
    readonly name: string;
    readonly data: unknown;
    readonly opts: {
      readonly jobId: string;
      readonly priority?: number;
      readonly lifo?: boolean;
      readonly attempts?: number;
    };
  }

  interface ConnectionSettings {
    readonly connection: object;
    readonly skipVersionCheck?: boolean;
  }

  interface WorkerSettings extends ConnectionSettings {
    readonly concurrency: number;
    readonly lockDuration: number;
    readonly stalledInterval: number;
    readonly maxStalledCount: number;
    readonly runRetryDelay: number;
  }

  type BackendFactory = (...parameters: never[]) => unknown;
}
