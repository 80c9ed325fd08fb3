import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import type { CallGap, Micros, Monitor, NodeIndex, ProcessTypes, WorldView } from '../../../../sim/index.ts';
import type { Additions } from '../../../../sim/world/events/additions.ts';
import { trackOperations } from '../../properties/ready-made/operations.ts';
import type { Operation } from '../../properties/ready-made/operations.ts';
import { programOf } from '../../runtime/program-states.ts';
import { trackCalls } from '../call-log.ts';
import { fingerprintOf } from '../call.ts';
import type { Call } from '../call.ts';
import { WorkRequests, kindOfWork } from './work-requests.ts';
import type { Recipe, Request } from './work-requests.ts';

/** The limits of the time for which the work of one recipe is awaited. */
const WINDOW = { min: SECOND, max: 20 * SECOND };

/** The number of events after which no further recipe is tried. */
const MAX_EVENTS = 5000;

/** A call that has the same result this often without requests is a heartbeat, and not work. */
const HEARTBEATS = 3;

/** The length to which a pattern is cut, unless another one begins with the same text. */
const NAME_LENGTH = 60;

const LOCKS = /\bfor (?:no key |key )?(?:update|share)\b/;

/** What has been seen of the calls of one pattern. */
class Sightings {
  /** The first call with a result, or else the first call. */
  sample: Call;
  readonly clients = new Set<NodeIndex>();
  /** The number of calls that no open request can have caused. */
  alone = 0;
  hasBeenEmpty = false;
  isHeartbeat = false;
  /** The longest time from one call of a client to its next, while no requests were sent. */
  interval: Micros = 0;
  /** The time from the start of each recipe to its first result. */
  readonly lags = new Map<Recipe, Micros>();
  /** The recipes whose last request has made this call, and another one after it. */
  readonly requestedBy = new Set<Recipe>();
  readonly lastAt = new Map<NodeIndex, Micros>();
  readonly repetitions = new Map<string, number>();

  constructor(sample: Call) {
    this.sample = sample;
  }
}

/**
 * Finds the gaps after the calls of a service in its calibration run. Calls belong to background work if they occur while no
 * request is open. If there are any, the survey tries one recipe after the other, to see which calls then have a result,
 * and how soon.
 */
export class GapSurvey {
  private readonly seen = new Map<string, Sightings>();
  private readonly supply: WorkRequests;
  private readonly open = new Set<Operation>();
  /** The number of the last event in which a request got its response. */
  private respondedIn = 0;
  /** The call that the only open request has made last. */
  private previous: { readonly of: Operation; readonly sightings: Sightings } | null = null;
  /** Calls count once the service has served a request. */
  private isReady = false;
  /** The time since which the service has been left alone, and the longest time after that until work had a result. */
  private quietSince = Infinity;
  private readonly lateResults = new Map<Sightings, Micros>();
  private current: { readonly recipe: Recipe; readonly from: Micros; readonly unsent: Request[] } | null =
    null;
  private readonly untried: Recipe[];
  private until: Micros = 0;
  private lastEvent = Infinity;
  /** Whether a request has been sent that has not reached its node yet. */
  private isSending = false;

  constructor(requests: readonly Request[]) {
    this.supply = new WorkRequests(requests);
    this.untried = [...this.supply.recipes];
  }

  /** Whether any program has made a call. */
  get hasCalls(): boolean {
    return this.seen.size > 0;
  }

  get hasBackgroundWork(): boolean {
    return [...this.seen.values()].some(isBackground);
  }

  monitor(view: WorldView<ProcessTypes>): Monitor<ProcessTypes> {
    const requests = trackOperations(view, (operation) => {
      this.open.add(operation);
      this.isSending = false;
      return () => {
        this.open.delete(operation);
        this.respondedIn = view.events;
        this.isReady ||= !('error' in Object(operation.response));
      };
    });
    return {
      parts: [requests, trackCalls((call) => this.record(call, view))],
      overtime: (end) => Math.max(end, this.until),
    };
  }

  /** Records that the probes of the calibration have ended. */
  beginQuiet(now: Micros): void {
    this.quietSince = now;
    this.isReady = true;
  }

  /** Sends the requests that are due. It is called between events, and returns false once the survey is over. */
  advance(view: WorldView<ProcessTypes>, additions: Additions<ProcessTypes>): boolean {
    if (this.lastEvent === Infinity) this.lastEvent = view.events + MAX_EVENTS;
    if (view.now >= this.until) {
      const recipe = view.events < this.lastEvent ? this.untried.shift() : undefined;
      if (recipe === undefined) return false;
      const window = this.windowOf(this.current === null);
      this.current = { recipe, from: view.now, unsent: [...this.supply.create(recipe)] };
      this.quietSince = view.now;
      this.until = view.now + window;
      keepAwake(additions, window);
      this.open.clear();
      this.isSending = false;
    }
    const next = this.isSending || this.open.size > 0 ? undefined : this.current?.unsent.shift();
    const node = Array.from({ length: view.nodeCount }, (_, each) => view.name(each)).indexOf(
      next?.node ?? '',
    );
    if (node >= 0) additions.request(node, next?.body);
    this.isSending ||= node >= 0;
    return view.events < this.lastEvent + MAX_EVENTS;
  }

  /** Returns the gaps, or none for a service whose only background work is a heartbeat. */
  gaps(view: WorldView<ProcessTypes>): readonly CallGap[] {
    const all = [...this.seen];
    if (!all.some(([, each]) => isBackground(each) && !each.isHeartbeat)) return [];
    return all.flatMap(([pattern, each]): CallGap | [] => {
      const { sample, clients, lags, requestedBy, interval } = each;
      const origin = originOf(each);
      if (origin === null) return [];
      const { operation, reply, committed, kind } = sample;
      const hasLocks = reply.isInTransaction && (operation.writes.length > 0 || LOCKS.test(pattern));
      const permanent = kind === 'http' || kind === 'smtp' ? 'external' : 'stored';
      return {
        pattern: shortName(pattern, [...this.seen.keys()]),
        origin,
        effect: committed.length > 0 ? permanent : hasLocks ? 'locks' : 'none',
        hasResponse: sample.connection !== null,
        clients: [...clients].map((node) => view.name(node)),
        interval: origin === 'step' || origin === 'request' ? 0 : interval,
        recipes: [...(origin === 'request' ? requestedBy : lags.keys())].map((requests) => ({
          requests,
          lag: lags.get(requests) ?? 0,
        })),
      };
    });
  }

  /** The first recipe gets the longest window if a poll has had no result, because its work may be due later. */
  private windowOf(isFirst: boolean): Micros {
    const background = [...this.seen.values()].filter(isBackground);
    if (isFirst && background.some(({ sample }) => !sample.hasResult)) return WINDOW.max;
    const lags = [...this.lateResults].flatMap(([{ isHeartbeat }, lag]) => (isHeartbeat ? [] : lag));
    const intervals = background.filter((each) => originOf(each) === 'poll').map(({ interval }) => interval);
    const window = Math.max(0, ...lags) + Math.max(0, ...intervals) + 500 * MILLISECOND;
    return Math.min(WINDOW.max, Math.max(WINDOW.min, window));
  }

  private record(call: Call, view: WorldView<ProcessTypes>): void {
    const { pattern, client, hasResult, operation } = call;
    // The start and the end of a transaction without writes are no work.
    if (!this.isReady || (!hasResult && operation.reads.length + operation.writes.length === 0)) return;
    const seen = this.seen.getOrInsertComputed(pattern, () => new Sightings(call));
    if (hasResult && !seen.sample.hasResult) seen.sample = call;
    seen.clients.add(client);
    seen.hasBeenEmpty ||= !hasResult;
    const [request] = this.open;
    // A blocking read was sent before the request that it reacts to.
    const isAlone =
      request === undefined ||
      (call.receivedIn < request.requestEvent && call.receivedIn > this.respondedIn) ||
      (request.node !== client && programOf(view.state(client))?.kernel.ports.activity.hasAccepted === false);
    if (isAlone) this.recordAlone(call, seen, view.now);
    else if (this.open.size === 1) this.recordRequested(call, seen, request);
  }

  private recordAlone(call: Call, seen: Sightings, now: Micros): void {
    const { current, quietSince } = this;
    const before = seen.lastAt.get(call.client) ?? -Infinity;
    seen.alone += 1;
    seen.lastAt.set(call.client, now);
    if (before >= quietSince) seen.interval = Math.max(seen.interval, now - before);
    if (!call.hasResult || now < quietSince) return;
    this.lateResults.set(seen, Math.max(this.lateResults.get(seen) ?? 0, now - quietSince));
    if (current !== null) {
      if (!seen.lags.has(current.recipe)) seen.lags.set(current.recipe, now - current.from);
      return;
    }
    const fingerprint = fingerprintOf(call);
    const times = (seen.repetitions.get(fingerprint) ?? 0) + 1;
    seen.repetitions.set(fingerprint, times);
    // The steps of a burst of work can repeat too, but not for long.
    seen.isHeartbeat ||=
      times >= HEARTBEATS && now - quietSince > 2 * SECOND && seen.interval > 50 * MILLISECOND;
  }

  private recordRequested({ hasResult }: Call, seen: Sightings, request: Operation): void {
    const { current, previous } = this;
    const isLast = current?.unsent.length === 0 && kindOfWork(request.request) === current.recipe.at(-1);
    if (isLast && previous?.of === request) previous.sightings.requestedBy.add(current.recipe);
    this.previous = hasResult ? { of: request, sightings: seen } : null;
  }
}

/** A single call without a result belongs to the start of a program. */
function isBackground({ alone, sample }: Sightings): boolean {
  return alone > (sample.hasResult ? 0 : 1);
}

function originOf(seen: Sightings): CallGap['origin'] | null {
  if (!isBackground(seen)) return seen.requestedBy.size > 0 ? 'request' : null;
  if (seen.isHeartbeat) return 'heartbeat';
  if (!seen.sample.hasResult) return 'idle poll';
  return seen.hasBeenEmpty ? 'poll' : 'step';
}

/** Returns the first words of a pattern, as many as tell it from the others. */
function shortName(pattern: string, all: readonly string[]): string {
  for (let end = pattern.indexOf(' ', NAME_LENGTH); end >= 0; end = pattern.indexOf(' ', end + 1)) {
    const name = pattern.slice(0, end);
    if (!all.some((other) => other !== pattern && other.startsWith(name))) return name;
  }
  return pattern;
}

/** Makes sure that a world has an event after this time, by a repair that has nothing to repair. */
export function keepAwake(additions: Additions<ProcessTypes>, delay: Micros): void {
  additions.fault({ kind: 'heal', target: 'all' }, delay);
}
