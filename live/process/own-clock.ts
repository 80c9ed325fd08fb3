import { constants } from 'node:fs';
import { open } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import type { Micros } from '../../sim/index.ts';

/** The clock is never further ahead of what its file says. */
const LEAD: Micros = 10_000_000;

/** So the file is written twice in that time. */
const RENEWAL_MS = 5_000;

/** A smaller difference between this clock and the time of day is no reason to move the epoch, and timestamps with it. */
const JUMP: Micros = 1_000_000;

/** Microseconds, as so many digits: they are written over one another, in one sector of the disk. */
const DIGITS = 16;

/**
 * The own clock of a process. It is monotonic, and goes on over restarts even if the time of day was set back meanwhile: others
 * return to a process the times that it has sent them, and it compares them with its clock. A restart may put it ahead by
 * some seconds, or by as much as the time of day has jumped: only readings of the same start measure a duration.
 */
export class OwnClock {
  /** Its first reading since the process has started. */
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

  /** `timeOfDay`: in microseconds since 1970. */
  static async open(path: string, timeOfDay = (): Micros => Date.now() * 1000): Promise<OwnClock> {
    const file = await open(path, constants.O_RDWR | constants.O_CREAT);
    const last = Number((await file.readFile()).toString('latin1'));
    const clock = new OwnClock(file, Number.isSafeInteger(last) ? last : 0, timeOfDay);
    clock.renew();
    await clock.writing;
    return clock;
  }

  readonly now = (): Micros => this.base + sinceStart();

  /** The time of day, in microseconds since 1970, when the clock showed 0. It follows a time of day that is set. */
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
    // Where this fails, saving the state fails, too, and that stops the process.
    this.writing = this.writing
      .then(() => this.file.write(digits, 0))
      .then(() => this.file.datasync())
      .catch(() => undefined);
  }
}

function sinceStart(): Micros {
  return Math.floor(performance.now() * 1000);
}
