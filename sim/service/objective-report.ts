import { moment } from '../clock/duration.ts';
import type { Micros } from '../clock/micros.ts';
import type { NodeIndex, ProcessTypes } from '../process/process.ts';
import type { Reporter, ViolationDetail } from '../property/property.ts';
import type { WorldView } from '../property/world-view.ts';
import { isOpen } from './client-waits.ts';
import type { ClientWaits } from './client-waits.ts';
import type { ClientWait } from '../results/client-wait.ts';

/** The process of a client may well have got what it asked for, and not say so. */
const UNANSWERED = 'No request got a response: a node responds to a request with out.respond(input.id, …).';

/** Watches one objective in a run. */
export interface ObjectiveWatch {
  /** A client begins to wait. */
  began?(wait: ClientWait): void;
  /** It is answered. */
  ended?(wait: ClientWait): void;
  /** A time that some watch has asked for has come. */
  onWake?(): void;
  /** The run is over, and has kept all objectives so far. */
  onEnd?(): void;
}

/** So many clients are named, and so many of their requests shown. */
const NAMED = 3;

/** What the watch of an objective knows and says. */
export class ObjectiveReport {
  readonly waits: ClientWaits;
  private readonly property: string;
  private readonly view: WorldView<ProcessTypes>;
  private readonly report: Reporter;

  constructor(property: string, view: WorldView<ProcessTypes>, report: Reporter, waits: ClientWaits) {
    this.property = property;
    this.view = view;
    this.report = report;
    this.waits = waits;
  }

  get now(): Micros {
    return this.view.now;
  }

  /**
   * Whether something wrong with it counts already. What comes before anybody is served is the start of the service, which is excused
   * once it serves a client.
   */
  counts({ from }: ClientWait): boolean {
    return from >= this.waits.servedFrom;
  }

  /** Those that count in the end. `isBad`: whether something is wrong with one. */
  counted(isBad: (wait: ClientWait) => boolean): readonly ClientWait[] {
    const { all, servedFrom } = this.waits;
    return servedFrom === Infinity ? all : all.filter((wait) => this.counts(wait) || !isBad(wait));
  }

  /** How long it has lasted so far. */
  lengthOf({ from, until }: ClientWait): Micros {
    return Math.min(until, this.now) - from;
  }

  exercise(): void {
    this.report.exercise(this.property);
  }

  wakeAt(at: Micros): void {
    this.report.wakeAt(at);
  }

  /** The objective is missed. `waits`: what is wrong. `since`: when it began. */
  miss(
    waits: readonly ClientWait[],
    since: Micros,
    detail: Pick<ViolationDetail, 'message' | 'expected' | 'seen' | 'cause'>,
  ): void {
    const shown = waits.toSorted((a, b) => this.lengthOf(b) - this.lengthOf(a)).slice(0, NAMED);
    const [node = null, ...others] = clientsOf(shown);
    // A service that fails is another matter than one that has not come up yet.
    const before = `${this.waits.servedFrom <= since ? 'others' : 'nobody'} had been served before`;
    this.exercise();
    this.report.violate(this.property, {
      ...detail,
      cause: detail.cause === undefined ? before : `${detail.cause}; ${before}`,
      node,
      others,
      pattern: detail.message,
      evidence: shown.map(({ after }) => after + 1),
      ...(this.waits.all.every(isOpen) && { remedy: UNANSWERED }),
    });
  }

  /** `ann, bob and 3 more` */
  namesOf(waits: readonly ClientWait[]): string {
    const clients = clientsOf(waits);
    const names = clients.slice(0, NAMED).map((client) => this.view.name(client));
    const more = clients.length - names.length;
    return (more > 0 ? [...names, `${more} more`] : names).join(', ').replace(/, ([^,]*)$/, ' and $1');
  }

  /** `requests of ann and bob, asked between 0:20.000000 and 0:25.000000` */
  askedBy(waits: readonly ClientWait[]): string {
    const times = waits.map(({ from }) => from).sort((a, b) => a - b);
    const [first = 0, last = first] = [times[0], times.at(-1)];
    const when = first === last ? `at ${moment(first)}` : `between ${moment(first)} and ${moment(last)}`;
    return `requests of ${this.namesOf(waits)}, sent ${when}`;
  }
}

function clientsOf(waits: readonly ClientWait[]): readonly NodeIndex[] {
  return [...new Set(waits.map(({ client }) => client))];
}
