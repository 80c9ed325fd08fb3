/** The part of BullMQ 5 and 6 that Lockstep uses. It is an optional package: without it, all but queues works, and compiles. */
declare module 'bullmq' {
  /** The end of a queue that jobs are put into. */
  export class Queue {
    constructor(name: string, options: ConnectionSettings, backend?: BackendFactory);
    on(event: 'error', listener: (error: Error) => void): this;
    waitUntilReady(): Promise<unknown>;
    /** Forcibly, without waiting for an answer. */
    disconnect(): Promise<void>;
    addBulk(jobs: NewJob[]): Promise<unknown>;
    getJob(id: string): Promise<Job | undefined>;
    getJobs(states: JobState[], start?: number, end?: number, ascending?: boolean): Promise<Job[]>;
    getJobCounts(...states: JobState[]): Promise<Record<string, number>>;
    getWorkersCount(): Promise<number>;
    remove(id: string): Promise<number>;
    /** Adds a line to what is said of a job, which keeps the last `most` lines. */
    addJobLog(id: string, line: string, most: number): Promise<number>;
    getJobLogs(id: string, start: number): Promise<{ readonly logs: readonly string[] }>;
    /** No worker gets another job until it is resumed. */
    pause(): Promise<void>;
    resume(): Promise<void>;
    /** Removes the queue with all that is in it. */
    obliterate(options: { readonly force: boolean }): Promise<void>;
  }

  /** The end of a queue that jobs are taken from. */
  export class Worker {
    constructor(
      name: string,
      process: (job: Job, token?: string) => Promise<unknown>,
      options: WorkerSettings,
      backend?: BackendFactory,
    );
    on(event: 'error', listener: (error: Error) => void): this;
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

  /** Has PostgreSQL keep a queue, instead of Redis. Only in BullMQ 6. */
  export const createPostgresBackend: BackendFactory;

  type JobState = 'waiting' | 'prioritized' | 'active' | 'completed' | 'failed';

  /** A job that is put into a queue. One that is there already, by its id, stays as it is. */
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
