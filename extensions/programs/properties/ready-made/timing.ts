import { MILLISECOND, MINUTE, SECOND, microsOfText } from '../../../../sim/index.ts';
import type {
  Micros,
  ProcessTypes,
  Reporter,
  Stream,
  WorkloadRun,
  WorldView,
  Duration,
} from '../../../../sim/index.ts';

/** Options of the ready-made properties that check a system after it has settled. */
export interface QuietOptions {
  /**
   * The nodes that get the requests. Default: all programs, or all `httpClient()` nodes if the URL has a
   * host.
   */
  readonly at?: readonly string[];
  /**
   * The time without faults and new requests within which the system must recover. By default, the check comes after
   * 30 s, and then waits for whatever can still expire.
   */
  readonly recoversWithin?: Duration;
}

/** The option that sets a property's deadline. */
export type DeadlineOptions = Pick<QuietOptions, 'recoversWithin'>;

/** The time over which the final requests of a run are spread, in microseconds. */
export const REQUEST_WINDOW = 5 * SECOND;
/**
 * The time for which a property waits for the response to a final request, in microseconds. An HTTP request fails
 * earlier if its own `timeout` is shorter.
 */
export const DEFAULT_TIMEOUT = 20 * SECOND;

/**
 * A property's configured quiet period: the time without faults and requests that precedes its final
 * requests.
 */
export class QuietPeriod {
  readonly length: Micros;
  /** The duration as the user wrote it, such as `30s`. */
  readonly label: string;
  /** Whether the user has set it, which makes it a deadline. */
  readonly isStated: boolean;

  /**
   * Parses the deadline of the named property.
   *
   * @throws {TypeError} if it is not a duration
   */
  constructor(property: string, { recoversWithin }: DeadlineOptions = {}) {
    this.isStated = recoversWithin !== undefined;
    this.label = recoversWithin ?? '30s';
    this.length = microsOfText(`${property}: recoversWithin`, this.label);
  }

  /**
   * The time that a run needs after its faults for the quiet period, the final requests and their responses.
   */
  get recovery(): Micros {
    return this.length + REQUEST_WINDOW + DEFAULT_TIMEOUT + SECOND;
  }

  /** The time that a run needs if the final requests succeed at once. */
  get shortRecovery(): Micros {
    return this.length + REQUEST_WINDOW;
  }

  /** Schedules the final requests at equal intervals after the quiet period. */
  scheduleAfter<A extends object>(
    { chaos }: WorkloadRun,
    requests: readonly A[],
  ): readonly (A & { readonly at: Micros })[] {
    const interval = Math.floor(REQUEST_WINDOW / requests.length / MILLISECOND) * MILLISECOND;
    return requests.map((each, position) => ({ at: chaos + this.length + position * interval, ...each }));
  }

  /** The hint for a violation whose cause may be only a slow recovery. */
  get hint(): string {
    const minutes = Math.max(2, Math.ceil((4 * this.length) / MINUTE));
    const cause = this.isStated ? "The property's deadline has ended the wait. " : '';
    return `${cause}If the system may take longer than ${this.label} to recover, give the property more time, as with recoversWithin: '${minutes}min'.`;
  }
}

/**
 * Tracks when the quiet period of one run ends. It uses observed events rather than the plan, so it also
 * works for shrunk plans and scenario files.
 */
export class QuietTimer {
  private readonly view: WorldView<ProcessTypes>;
  private readonly report: Reporter;
  private readonly length: Micros;
  private end: Micros;

  /** Starts the timer. The monitor is woken when the quiet period ends. */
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

  /** Restarts the quiet period, because a request has given the system new work. */
  restart(): void {
    if (this.view.now + this.length <= this.end) return;
    this.end = this.view.now + this.length;
    this.report.wakeAt(this.end);
  }
}

/** The additional bursts of an intense run, and the times within which they can come. */
const SPELL = { bursts: 40, lengths: [200 * MILLISECOND, 2 * SECOND, 10 * SECOND] };

/**
 * Draws request times for the fault phase, in bursts of one to four. Most races need a request that overlaps
 * another: during the same system call, the same disk write, or just when the other's timer fires.
 */
export function bursts(
  random: Stream,
  { chaos, isIntense = false, habits: { delays } }: WorkloadRun,
): readonly (readonly Micros[])[] {
  if (chaos === 0) return [];
  const gap = (): Micros => {
    const short = random.int(0, random.pick([0, 300, 3000, 30_000, 300_000]));
    return delays.length > 0 && random.chance(0.25) ? random.pick(delays) + Math.floor(short / 10) : short;
  };
  // Some runs get very few bursts, because later requests can repair the damage of earlier ones.
  const count = Math.ceil(chaos / (random.pick([1, 3, 10, 30]) * SECOND));
  const timesIn = (from: Micros, length: Micros, times: number): readonly Micros[] =>
    Array.from(
      { length: times },
      () => from + random.int(0, Math.ceil(length / MILLISECOND) - 1) * MILLISECOND,
    );
  const spell = (length: Micros): readonly Micros[] =>
    timesIn(random.int(0, chaos - length), length, SPELL.bursts);
  return [
    ...timesIn(0, chaos, count),
    ...(isIntense ? spell(Math.min(chaos, random.pick(SPELL.lengths))) : []),
  ]
    .toSorted((a, b) => a - b)
    .map((first) => {
      let at = first;
      const later = Array.from({ length: random.int(0, 3) }, () => (at += gap()));
      return [first, ...later.filter((each) => each < chaos)];
    });
}
