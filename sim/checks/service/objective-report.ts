import { moment } from '../../primitives/clock/duration.ts';
import { SECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { Reporter, ViolationDetail } from '../property/property.ts';
import type { WorldView } from '../property/world-view.ts';
import { isPending } from './client-waits.ts';
import type { ClientWaits } from './client-waits.ts';
import type { ClientWait } from '../../runs/results/client-wait.ts';
import { defineExcuse } from '../property/excuse.ts';
import type { FaultPeriod } from './fault-periods.ts';
import { MIN_OPEN_WAIT, STILL_OPEN } from './open-intervals.ts';

/**
 * The hint for a run without any response. A client's process may have completed its requests without
 * responding to them.
 */
const NO_RESPONSE_HINT =
  'No request got a response: a node responds to a request with out.respond(input.id, …).';

/** Requests that precede the first served one belong to the startup, unless none is ever served. */
export const DURING_STARTUP = defineExcuse({ effect: 'exempt', cause: 'during the startup' });

/** A service that fails for a long time without a fault may be slow to start, or broken. */
export const LONG_STARTUP = defineExcuse({
  effect: 'undecided',
  cause: 'after a startup of more than 30 s',
  remedy: 'To decide it, limit the startup with the objective `outage`.',
});

/** How long a startup may take, from the start of the run or the end of a fault. */
const MAX_STARTUP: Micros = 30 * SECOND;

/** Watches one objective in a run. */
export interface ObjectiveWatch {
  /** Called when a client starts to wait. */
  onWaitStart?(wait: ClientWait): void;
  /** Called when a client receives its response. */
  onWaitEnd?(wait: ClientWait): void;
  /** Called when a wake-up time that any watch requested is reached. */
  onWake?(): void;
  /** Called when the run ends without a missed objective. */
  onEnd?(): void;
}

/** The maximum number of clients that a violation names, and of requests that it shows. */
const MAX_NAMED = 3;

/**
 * The context of one objective's watch: it provides the clients' waits, and reports exercises and violations.
 */
export class ObjectiveReport {
  readonly waits: ClientWaits;
  private readonly property: string;
  private readonly view: WorldView<ProcessTypes>;
  private readonly report: Reporter;
  private readonly faults: readonly FaultPeriod[] | null;
  private hasMissed = false;

  /** `faults` are those of the run, or null if another objective limits the startup. */
  constructor(
    property: string,
    view: WorldView<ProcessTypes>,
    report: Reporter,
    waits: ClientWaits,
    faults: readonly FaultPeriod[] | null,
  ) {
    this.faults = faults;
    this.property = property;
    this.view = view;
    this.report = report;
    this.waits = waits;
  }

  get now(): Micros {
    return this.view.now;
  }

  /**
   * Whether the request was sent after the first client was served, so that its failure counts against the
   * objective immediately. Earlier requests belong to the service's startup, and their failures count only if
   * no client is ever served.
   */
  isCounted({ from }: ClientWait): boolean {
    return from >= this.waits.servedFrom;
  }

  /**
   * Returns the requests against which the objective is evaluated at the end of the run. Startup requests
   * that miss it, as `isBad` decides, are omitted unless no client was ever served.
   */
  countedWaits(isBad: (wait: ClientWait) => boolean): readonly ClientWait[] {
    const { all, servedFrom } = this.waits;
    if (servedFrom === Infinity) return all;
    const isOmitted = (wait: ClientWait): boolean => !this.isCounted(wait) && isBad(wait);
    for (const wait of all.filter(isOmitted))
      if (this.isStartup(wait.from)) this.report.excuse?.(this.property, DURING_STARTUP);
      else
        this.report.excuse?.(this.property, LONG_STARTUP, `nobody was served before ${moment(servedFrom)}`);
    return all.filter((wait) => !isOmitted(wait));
  }

  private isStartup(at: Micros): boolean {
    const { faults } = this;
    return (
      faults === null ||
      at < MAX_STARTUP ||
      faults.some(({ from, until }) => from <= at && at < until + MAX_STARTUP)
    );
  }

  /** The length from which a wait at the end of the run is more than a request in flight. */
  get minOpenWait(): Micros {
    const served = this.waits.all.filter((wait) => wait.isServed && !isPending(wait));
    return served.reduce((longest, wait) => Math.max(longest, this.lengthOf(wait) + 1), MIN_OPEN_WAIT);
  }

  /** Reports that the run has ended during something that may yet miss the objective. */
  reportOpen(seen: string): void {
    // A run continues after a missed objective only if it was excused. That excuse covers the rest of the interval.
    if (!this.hasMissed) this.report.excuse?.(this.property, STILL_OPEN, seen);
  }

  /** Returns how long a wait has lasted so far. */
  lengthOf({ from, until }: ClientWait): Micros {
    return Math.min(until, this.now) - from;
  }

  exercise(): void {
    this.report.exercise(this.property);
  }

  wakeAt(at: Micros): void {
    this.report.wakeAt(at);
  }

  /**
   * Reports that the objective is missed. `waits` are the offending requests, and `since` is the time at
   * which the problem began.
   */
  reportMiss(
    waits: readonly ClientWait[],
    since: Micros,
    detail: Pick<ViolationDetail, 'message' | 'expected' | 'seen' | 'cause' | 'since'>,
  ): void {
    const shown = waits.toSorted((a, b) => this.lengthOf(b) - this.lengthOf(a)).slice(0, MAX_NAMED);
    const [node = null, ...others] = clientsOf(shown);
    // A service that fails is a different failure from one that has not started yet.
    const before = `${this.waits.servedFrom <= since ? 'others' : 'nobody'} had been served before`;
    this.hasMissed = true;
    this.exercise();
    this.report.violate(this.property, {
      ...detail,
      cause: detail.cause === undefined ? before : `${detail.cause}; ${before}`,
      node,
      others,
      pattern: detail.message,
      evidence: shown.map(({ after }) => after + 1),
      ...(this.waits.all.every(isPending) && { remedy: NO_RESPONSE_HINT }),
    });
  }

  /** Formats the clients of the given waits: `ann, bob and 3 more`. */
  formatClients(waits: readonly ClientWait[]): string {
    const clients = clientsOf(waits);
    const names = clients.slice(0, MAX_NAMED).map((client) => this.view.name(client));
    const more = clients.length - names.length;
    return (more > 0 ? [...names, `${more} more`] : names).join(', ').replace(/, ([^,]*)$/, ' and $1');
  }

  /** Describes the given waits: `requests of ann and bob, sent between 0:20.000000 and 0:25.000000`. */
  describeRequests(waits: readonly ClientWait[]): string {
    const times = waits.map(({ from }) => from).sort((a, b) => a - b);
    const [first = 0, last = first] = [times[0], times.at(-1)];
    const when = first === last ? `at ${moment(first)}` : `between ${moment(first)} and ${moment(last)}`;
    return `requests of ${this.formatClients(waits)}, sent ${when}`;
  }
}

function clientsOf(waits: readonly ClientWait[]): readonly NodeIndex[] {
  return [...new Set(waits.map(({ client }) => client))];
}
