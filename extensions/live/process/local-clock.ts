import { constants } from 'node:fs';
import { open } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import type { Micros } from '../../../sim/index.ts';
import { PRIVATE_FILE } from '../storage/durable-folder.ts';

/**
 * The maximum amount, in microseconds, by which the local clock can be ahead of the reading last saved in its
 * file. After a restart, the clock resumes at least this far beyond the saved reading, so it never goes back.
 */
const LEAD: Micros = 10_000_000;

/** The interval at which the clock's file is rewritten, in milliseconds. It is half of `LEAD`. */
const RENEWAL_MS = 5_000;

/**
 * The smallest jump of the wall clock, in microseconds, after which the offset between the local clock and
 * the wall clock is recomputed. Printed timestamps follow that offset.
 */
const JUMP: Micros = 1_000_000;

/**
 * The fixed number of digits in the clock's file, so that each value overwrites the last within one disk
 * sector.
 */
const DIGITS = 16;

/**
 * The local clock of a process. It is monotonic, even across restarts during which the wall clock was set
 * back. This is needed because peers echo the process's timestamps, which it then compares with its clock. A
 * restart may advance it by some seconds, or by as much as the wall clock has jumped, so only readings from
 * the same start measure a duration.
 */
export class LocalClock {
  /** The clock's first reading after the process started. */
  readonly startedAt: Micros;
  private readonly timeOfDay: () => Micros;
  private lastEpoch: Micros;
  private readonly file: FileHandle;
  private readonly base: Micros;
  private readonly renewal: NodeJS.Timeout;
  private writing: Promise<void> = Promise.resolve();

  private constructor(file: FileHandle, last: Micros, timeOfDay: () => Micros) {
    this.file = file;
    this.timeOfDay = timeOfDay;
    const time = timeOfDay();
    this.startedAt = Math.max(time, last + LEAD);
    this.base = this.startedAt - sinceStart();
    this.lastEpoch = time - this.startedAt;
    this.renewal = setInterval(() => {
      this.renew();
    }, RENEWAL_MS);
  }

  /**
   * Opens the clock that is persisted at `path`. `timeOfDay` returns the wall-clock time in microseconds
   * since 1970.
   */
  static async open(path: string, timeOfDay = (): Micros => Date.now() * 1000): Promise<LocalClock> {
    const file = await open(path, constants.O_RDWR | constants.O_CREAT, PRIVATE_FILE);
    const last = Number((await file.readFile()).toString('latin1'));
    const clock = new LocalClock(file, Number.isSafeInteger(last) ? last : 0, timeOfDay);
    clock.renew();
    await clock.writing;
    return clock;
  }

  readonly now = (): Micros => this.base + sinceStart();

  /**
   * The wall-clock time, in microseconds since 1970, at which this clock read 0. It is adjusted when the wall
   * clock is set.
   */
  get epoch(): Micros {
    const epoch = this.timeOfDay() - this.now();
    if (Math.abs(epoch - this.lastEpoch) > JUMP) this.lastEpoch = epoch;
    return this.lastEpoch;
  }

  async close(): Promise<void> {
    clearInterval(this.renewal);
    await this.writing;
    await this.file.close();
  }

  private renew(): void {
    const digits = String(this.now()).padStart(DIGITS, '0');
    // Errors are ignored here: if this write fails, saving the state fails too, which halts the process.
    this.writing = this.writing
      .then(() => this.file.write(digits, 0))
      .then(() => this.file.datasync())
      .catch(() => undefined);
  }
}

function sinceStart(): Micros {
  return Math.floor(performance.now() * 1000);
}
