import { MILLISECOND, MINUTE, SECOND } from '../../../sim/index.ts';
import type { Micros, ProcessTypes, Reporter, Stream, WorkloadRun, WorldView } from '../../../sim/index.ts';
import { parseDurationMicros } from '../../runtime/duration.ts';
import type { Duration } from '../../runtime/duration.ts';

/** Options of the ready-made properties that check a system after it has settled. */
export interface QuietOptions {
  /**
   * The nodes that are given the requests. Default: all programs, or all `httpClient()` nodes if the URL has a host.
   */
  readonly at?: readonly string[];
  /** Time without faults and new requests before the check. Default: `'30s'`. */
  readonly quiet?: Duration;
}

/** The last requests of a run are spread over this time, */
export const REQUEST_WINDOW = 5 * SECOND;
/** and each has so long to be answered. */
export const DEFAULT_TIMEOUT = 20 * SECOND;

/** The quiet time of a property, and the last requests, which follow it. */
export class QuietPeriod {
  readonly length: Micros;
  /** As it was given. */
  readonly words: string;

  /** @throws {TypeError} if `quiet` is no length of time */
  constructor(property: string, quiet: Duration = '30s') {
    const length = parseDurationMicros(quiet);
    if (length === null)
      throw new TypeError(
        `${property}: quiet must be a time such as '30s' or '2min', and is ${JSON.stringify(quiet)}`,
      );
    this.length = length;
    this.words = quiet;
  }

  /** What a run needs after its faults for the quiet time, the last requests and their answers. */
  get recovery(): Micros {
    return this.length + REQUEST_WINDOW + DEFAULT_TIMEOUT + SECOND;
  }

  /** The last requests with their times, one after the other. */
  after<A extends object>(
    { chaos }: WorkloadRun,
    requests: readonly A[],
  ): readonly (A & { readonly at: Micros })[] {
    const interval = Math.floor(REQUEST_WINDOW / requests.length / MILLISECOND) * MILLISECOND;
    return requests.map((each, position) => ({ at: chaos + this.length + position * interval, ...each }));
  }

  /** What to say where a system may only have been slow. */
  get remedy(): string {
    const minutes = Math.max(2, Math.ceil((4 * this.length) / MINUTE));
    return `If the system may take longer than ${this.words} to recover, give the property more time, as with quiet: '${minutes}min'.`;
  }
}

/**
 * When the quiet time of one run is over. It follows from what happens, and not from the plan, so that it holds for shrunk plans and
 * for those of scenario files.
 */
export class QuietTime {
  private readonly view: WorldView<ProcessTypes>;
  private readonly report: Reporter;
  private readonly length: Micros;
  private end: Micros;

  /** The monitor is woken when it is over. */
  constructor(view: WorldView<ProcessTypes>, report: Reporter, { length }: QuietPeriod) {
    this.view = view;
    this.report = report;
    this.length = length;
    this.end = view.recoveryFrom + length;
    report.wakeAt(this.end);
  }

  get isOver(): boolean {
    return this.view.now >= this.end;
  }

  /** A request has given the system something to do. */
  disturb(): void {
    if (this.view.now + this.length <= this.end) return;
    this.end = this.view.now + this.length;
    this.report.wakeAt(this.end);
  }
}

/**
 * The times of requests while faults happen, in bursts of one to four. Most races need a request that comes while another one is under
 * way: within the same system call, the same write to a disk, or just when a timer that the other one has set is due.
 */
export function bursts(
  random: Stream,
  { chaos, habits: { delays } }: WorkloadRun,
): readonly (readonly Micros[])[] {
  if (chaos === 0) return [];
  const gap = (): Micros => {
    const short = random.int(0, random.pick([0, 300, 3000, 30_000, 300_000]));
    return delays.length > 0 && random.chance(0.25) ? random.pick(delays) + Math.floor(short / 10) : short;
  };
  // In some runs there are very few: what comes later can repair what has gone wrong.
  const count = Math.ceil(chaos / (random.pick([1, 3, 10, 30]) * SECOND));
  return Array.from({ length: count }, () => random.int(0, Math.ceil(chaos / MILLISECOND) - 1) * MILLISECOND)
    .toSorted((a, b) => a - b)
    .map((first) => {
      let at = first;
      const later = Array.from({ length: random.int(0, 3) }, () => (at += gap()));
      return [first, ...later.filter((each) => each < chaos)];
    });
}
