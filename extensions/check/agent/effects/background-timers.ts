import { AsyncLocalStorage } from 'node:async_hooks';
import timers from 'node:timers';
import { MIN_DEADLINE_MS, givenCallbacks } from '../clock.ts';
import { contexts } from '../context.ts';
import { patch } from '../patch.ts';
import type { AnyFunction } from '../patch.ts';
import { callerFiles, isUserFile } from '../stacks.ts';

/** This many frames reach the caller of a timer function, below the agent's own. */
const CALLER_FRAMES = 12;
/** A test sets a timeout to wait or to give up, and not to send a queue. */
const TEST_FILE = /(?:^|[/._-])(?:tests?|specs?|e2e)(?:[._-][^/]*)?$|\/(?:tests?|__tests__|e2e)\/[^/]*$/;

/** The timers that the user's code sets for one function. */
interface Job {
  readonly file: string;
  /** The callback of its latest timer. */
  callback?: unknown;
  /** Its timers that may still be set, with their delays in milliseconds. That of a request's timeout is infinite, because it is postponed. */
  readonly timers: Map<object, number>;
  /** Whether one of them was pending at the end of some experiments. */
  hasSeenExperiments: boolean;
  /** Whether it is known to take its work from a database or a collection that Lockstep restores, or from one request. */
  isSafe: boolean;
}

const isSet = (timer: object): boolean => Reflect.get(timer, '_destroyed') !== true;
const isSuspect = (job: Job | undefined): boolean => job?.hasSeenExperiments === true && !job.isSafe;

/**
 * Follows the timers of the service's own background jobs. Such a job may send what requests have left in memory. Unless
 * its work is known to come from something that Lockstep restores, it is _suspect_ after the first experiment.
 */
export class BackgroundTimers {
  private readonly jobs = new Map<string, Job>();
  private readonly running = new AsyncLocalStorage<Job>();
  /** The files whose shared collections have been put back. */
  private readonly restoredFiles = new Set<string>();
  private isExperimenting = false;

  /** Whether the running code has been caused by a timer of a suspect job. */
  get isInSuspectJob(): boolean {
    return contexts.getStore() === undefined && isSuspect(this.running.getStore());
  }

  /** Whether the running code has been caused by a timer of a job that is not suspect. */
  get isInSafeJob(): boolean {
    return this.running.getStore()?.isSafe === true;
  }

  get hasSuspectJob(): boolean {
    return [...this.jobs.values()].some((job) => isSuspect(job));
  }

  /** After this many milliseconds, each timer that keeps firing during experiments has fired once. */
  get longestShortDelay(): number {
    return Math.max(
      0,
      ...[...this.jobs.values()].flatMap((job) =>
        [...job.timers].flatMap(([timer, delay]) => (isSet(timer) && delay < MIN_DEADLINE_MS ? delay : [])),
      ),
    );
  }

  get callbacks(): readonly unknown[] {
    return [...this.jobs.values()].map(({ callback }) => callback);
  }

  /** `onCancelled` is called when a copy clears a timeout of the tests, as it does to put off a save. */
  install(onCancelled: () => void): void {
    for (const owner of [timers, globalThis]) {
      patch(owner, 'clearTimeout', (_self, args, clear) => {
        const timer = args[0] as object;
        const isOfTests = (job: Job): boolean => job.timers.has(timer) && isSet(timer);
        if (contexts.getStore()?.isCopy === true && [...this.jobs.values()].some(isOfTests)) onCancelled();
        return clear(...args);
      });
      for (const name of ['setInterval', 'setTimeout'])
        patch(owner, name, (_self, args, set) => this.set(name === 'setInterval', args, set));
    }
  }

  /** Records that the running code has sent something to a database. */
  usedDatabase(): void {
    const job = contexts.getStore() === undefined ? this.running.getStore() : undefined;
    if (job !== undefined) job.isSafe = true;
  }

  beginExperiments(): void {
    this.isExperimenting = true;
  }

  endExperiments(restoredFiles: readonly string[]): void {
    this.isExperimenting = false;
    for (const file of restoredFiles) this.restoredFiles.add(file);
    for (const job of this.jobs.values()) {
      job.hasSeenExperiments ||= [...job.timers.keys()].some(isSet);
      job.isSafe ||= this.restoredFiles.has(job.file);
    }
  }

  /**
   * A long interval skips its turns during experiments, as a long timeout is postponed. A timeout of a request serves
   * only that request if each copy sets its own. If they set none, it is to send their work too.
   */
  private set(isInterval: boolean, [callback, delay, ...rest]: unknown[], set: AnyFunction): unknown {
    const context = contexts.getStore();
    const [file = ''] = typeof callback === 'function' ? callerFiles(CALLER_FRAMES) : [];
    if (!isUserFile(file) || (!isInterval && TEST_FILE.test(file))) return set(callback, delay, ...rest);
    const given = givenCallbacks.get(callback as object) ?? callback;
    const job = this.jobOf(file, String(given));
    if (context?.isCopy === true) {
      job.isSafe ||= !isInterval;
      return set(callback, delay, ...rest);
    }
    job.callback = given;
    const run = (): unknown => Reflect.apply(callback as AnyFunction, timer, rest);
    const timer = set(() => {
      if (isInterval && this.isExperimenting && Number(delay) >= MIN_DEADLINE_MS) return;
      // An interval that a request has started serves the later ones too.
      contexts.run(isInterval || isSuspect(job) ? undefined : context, () => this.running.run(job, run));
    }, delay) as object;
    for (const each of job.timers.keys()) if (!isSet(each)) job.timers.delete(each);
    job.timers.set(timer, isInterval || context === undefined ? Number(delay) || 0 : Infinity);
    return timer;
  }

  private jobOf(file: string, source: string): Job {
    const key = `${file} ${source}`;
    const job = this.jobs.get(key) ?? { file, timers: new Map(), hasSeenExperiments: false, isSafe: false };
    this.jobs.set(key, job);
    return job;
  }
}
