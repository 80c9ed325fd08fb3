import { contexts } from '../context.ts';
import { BackgroundTimers } from './background-timers.ts';
import { UndoneCollections } from './undone-collections.ts';
import { UndoneRecords } from './undone-records.ts';

/** The arrays of these packages hold calls, connections or statements, and nothing that is sent to another server. */
const KEEPS_NO_QUEUE =
  /^(?!.*node_modules)|\/node_modules\/(?:jest[\w-]*|@jest|@?vitest|tinyspy|sinon|@sinonjs|testdouble|nock|msw|@mswjs|pg[\w-]*|postgres|mysql2?|mariadb|mongodb|mongoose|ioredis|@redis|denque|tarn|sequelize-pool|generic-pool)\/(?!.*node_modules)/;

/**
 * Keeps what experiments leave in the memory of a process from leaving it later, as a queue of payments would when it is
 * flushed. What can be put back is put back. If anything else may remain, the process's background work is held back.
 */
export class Memory {
  readonly collections = new UndoneCollections();
  readonly records = new UndoneRecords();
  readonly timers = new BackgroundTimers();
  /** Whether an array of a package, or a variable that the shutdown reads, has kept data of experiments. */
  private hasGrown = false;

  private hasSeenExperiments = false;

  /** Whether the running code is background work that may use what experiments have left, even where nothing shows it. */
  get followsExperiments(): boolean {
    return this.hasSeenExperiments && contexts.getStore() === undefined && !this.timers.isInSafeJob;
  }

  /** Whether the running code, which no request has caused, may be sending what experiments have left. */
  get maySendLeftovers(): boolean {
    return this.followsExperiments && (this.hasGrown || this.timers.hasSuspectJob);
  }

  /** `onCancelled` is called when an experiment clears a timeout of the tests. */
  install(onCancelled: () => void): void {
    this.collections.install();
    this.timers.install(onCancelled);
  }

  /** The records of a process in which other tests go on are left alone, because those may change them. */
  beginExperiments(runsOtherTests: boolean): void {
    if (!runsOtherTests)
      this.records.beginExperiments([...this.collections.recentMaps(), ...this.timers.callbacks]);
    this.collections.beginExperiments();
    this.timers.beginExperiments();
  }

  endExperiments(): void {
    const { restored, grown } = this.collections.endExperiments();
    const hasLeftovers = this.records.endExperiments();
    this.timers.endExperiments(restored);
    this.hasSeenExperiments = true;
    this.hasGrown ||= hasLeftovers || grown.some((file) => !KEEPS_NO_QUEUE.test(file));
  }
}
