import { durationOfMicros } from '../../../sim/format/text/number-format.ts';
import { MINUTE, SECOND, defineExcuse, isObjective } from '../../../sim/index.ts';
import type {
  Excuse,
  Finding,
  Micros,
  Monitor,
  NodeIndex,
  ProcessTypes,
  PropertyFamily,
  PropertyInfo,
  Reporter,
  RunObserver,
  ViolationDetail,
  WorldView,
} from '../../../sim/index.ts';
import { isBlackholeNote } from '../os/tcp/blackhole.ts';
import type { BlackholeNote } from '../os/tcp/blackhole.ts';
import type { Connection } from '../os/tcp/connection.ts';
import { programOf } from '../runtime/program-states.ts';
import { Contacts } from './contacts.ts';
import { REACTION_TIME } from './recovery/expiries.ts';
import { ANSWERS_IN_THE_END } from './responses.ts';
import { openSessions, runningPrograms } from './running-nodes.ts';

/** The id of the property that a system has if it names the fault `blackhole`. */
export const SURVIVES_BLACKHOLE = 'survives-blackhole';

const PROPERTY: PropertyInfo = {
  id: SURVIVES_BLACKHOLE,
  sentence: 'A program gives up a connection that has gone silent.',
  precondition: 'a blackhole fault that hits an open connection',
  requirements: [],
  kind: 'eventually',
};

/**
 * The time that a program gets to notice a silent connection. It covers the default heartbeats of common protocols, and
 * stays below the 15 minutes after which Linux stops retransmitting.
 */
const MAX_WAIT = 10 * MINUTE;

/**
 * If only a warning is at stake, a busy system gets less time: `MIN_WAIT`, which covers two heartbeats of a minute, and
 * beyond that only as long as the run's extension has had fewer than `MAX_EXTRA_EVENTS` events.
 */
const MIN_WAIT = 150 * SECOND;
const MAX_EXTRA_EVENTS = 5000;

const CHECK_INTERVAL = SECOND;

/** Stored entries of `accept` contain this text. */
const OUTAGE_MESSAGE = 'A request is never served again after a connection has gone silent.';

/** The liveness properties that a single hanging call violates. For the others, the system as a whole has stalled. */
const ONE_CALL_VIOLATES = [ANSWERS_IN_THE_END, 'no-leaked-transaction', 'no-leaked-connection'];

const HINT = 'Give the connection a heartbeat, a response timeout or TCP keep-alive.';
const TIMEOUT_HINT =
  'Close the connection after a response timeout, also during its login. TCP keep-alive does not help while sent data is unacknowledged.';
const CLOSING_HINT =
  'Destroy the connection if it has not closed after a timeout. Half-closing it, as `end()` does, waits for the peer.';
const SHORTER_KEEP_ALIVE_HINT =
  'Shorten the delay of its TCP keep-alive, or give the connection a heartbeat or a response timeout.';

/** A call on a silent connection hangs until its client gives that up, which usual pools never do. Later calls must be served. */
export const WHILE_SILENT = defineExcuse({ effect: 'exempt', cause: 'while a connection was silent' });

/** Unless a system names the fault, it has not promised to recover from it. The fault may also be a mere bystander. */
export const AFTER_SILENCE = defineExcuse({
  effect: 'undecided',
  cause: 'after a connection had gone silent',
  remedy:
    "To decide it, name the fault, as with faults: { also: ['blackhole'] }, or leave it out with `except`.",
});

type AffectedNodes = Pick<ViolationDetail, 'node' | 'others'>;

/** A connection that has gone silent. */
interface SilentConnection extends BlackholeNote {
  readonly since: Micros;
  /** The number of the event in which it went silent. */
  readonly event: number;
  /** The ids of all connections that the client had to that server then. */
  readonly siblings: ReadonlySet<string>;
  /** When the client was first seen to have given it up; null while it still relies on it. */
  givenUpAt: Micros | null;
  /** The number of events until then. */
  givenUpAfter: number;
}

/** The monitor of each run, whose findings the observer reports. */
const monitors = new WeakMap<WorldView<ProcessTypes>, BlackholeMonitor>();

/**
 * Returns the family that follows silent connections. Many clients can never notice one, so holding it is a violation only if
 * the system names the fault (`isNamed`). `answersInTheEnd` reports an outage that it causes.
 */
export function blackholeFamilies(isNamed: boolean): readonly PropertyFamily<ProcessTypes>[] {
  return [
    {
      name: SURVIVES_BLACKHOLE,
      properties: isNamed ? [PROPERTY] : [],
      // The monitor extends the run, whose length must not depend on the selected properties.
      isAlwaysOn: true,
      monitor(view, report) {
        const monitor = new BlackholeMonitor(view, report, isNamed);
        monitors.set(view, monitor);
        return monitor;
      },
    },
  ];
}

/** Whether any connection has gone silent in this run, and was not given up before the recovery. */
export function hasSilenceInRecovery(view: WorldView<ProcessTypes>): boolean {
  return monitors.get(view)?.outlastsFaults === true;
}

/**
 * Whether a silent connection can explain a lack of progress at the moment. It is `pending` while its client still has time
 * to give it up, and `final` after that. Null if there is none. `isOutage` says that new requests stay unserved, which is
 * a violation in the end, so that even a busy system gets the full time.
 */
export function silenceBehind(
  view: WorldView<ProcessTypes>,
  violation: () => AffectedNodes,
  isOutage = false,
): 'pending' | 'final' | null {
  return monitors.get(view)?.silenceBehind(violation, isOutage) ?? null;
}

/** Turns a violation into that of an outage which has outlasted the time for noticing a silent connection. It has no excuse. */
export function asSilentOutage(view: WorldView<ProcessTypes>, violation: ViolationDetail): ViolationDetail {
  return monitors.get(view)?.asOutage(violation) ?? violation;
}

/** The time at which the last silent connection that can affect a node has stopped doing so; Infinity if it has not. */
export function endOfSilence(view: WorldView<ProcessTypes>, node: NodeIndex): Micros {
  const silent = monitors.get(view)?.linkedTo({ node }) ?? [];
  return Math.max(
    ...silent.map((each) => (blocksServer(view, each) ? Infinity : (each.givenUpAt ?? Infinity))),
  );
}

/**
 * Whether others may be waiting for what the server holds for a silent connection, such as a lock. The server does not learn
 * that the client has given the connection up.
 */
function blocksServer(view: WorldView<ProcessTypes>, { client, server, connection }: BlackholeNote): boolean {
  const ends = programOf(view.state(server))?.kernel.ports.established ?? [];
  if (!ends.some(({ id }) => id === connection)) return false;
  const hasLocks = openSessions(view).some(
    ({ session, isOrphaned }) =>
      isOrphaned && session.client === client && (session.isInTransaction || session.hasSessionState),
  );
  const isAwaited = ({ side, peer, awaitsResponse }: Connection): boolean =>
    side === 'client' && peer === server && awaitsResponse;
  return hasLocks || runningPrograms(view).some(({ kernel }) => kernel.ports.established.some(isAwaited));
}

/** Whether a connection that can affect a node has gone silent in this run. */
export function isBehindSilence(view: WorldView<ProcessTypes>, node: NodeIndex): boolean {
  return (monitors.get(view)?.linkedTo({ node }).length ?? 0) > 0;
}

/**
 * Whether a node is seen to wait for a silent connection: it is the client, or awaits a response from the server, which may
 * hold the client's locks, or from another node that waits.
 */
export function awaitsSilence(view: WorldView<ProcessTypes>, node: NodeIndex): boolean {
  const silent = monitors.get(view)?.linkedTo({ node }) ?? [];
  const waiting = new Set([node]);
  for (const each of waiting) {
    if (silent.some(({ client, server }) => each === client || (each === server && each !== node)))
      return true;
    for (const { side, peer, awaitsResponse } of programOf(view.state(each))?.kernel.ports.established ?? [])
      if (side === 'client' && awaitsResponse) waiting.add(peer);
  }
  return false;
}

/** Whether a node is the client of a silent connection, or calls it, directly or through others. */
export function callsSilence(view: WorldView<ProcessTypes>, node: NodeIndex): boolean {
  const monitor = monitors.get(view);
  const called = monitor?.contacts.calledBy(node);
  return monitor?.linkedTo({ node }).some(({ client }) => called?.has(client)) === true;
}

/** Sorts stuck things so that those that no silent connection explains come first. A property reports only the first. */
export function unexplainedFirst<T>(
  view: WorldView<ProcessTypes>,
  stuck: Iterable<T>,
  nodeOf: (each: T) => NodeIndex,
): readonly T[] {
  const rank = (each: T): number => Number(isBehindSilence(view, nodeOf(each)));
  return [...stuck].sort((a, b) => rank(a) - rank(b));
}

/** Warns of each silent connection from which a program never recovered. */
export function silentConnections(): RunObserver<ProcessTypes> {
  let monitor: BlackholeMonitor | undefined;
  return {
    watches: [
      (view) => {
        monitor = monitors.get(view);
        return {};
      },
    ],
    findings: ({ violation, counts }) => ({
      ...(violation === null && monitor?.warnings[0] && { findings: monitor.warnings }),
      ...(monitor &&
        'blackhole' in counts.faults && { counts: { effectiveFaults: { blackhole: monitor.silenced } } }),
    }),
  };
}

/**
 * Polls each silent connection until its client gives it up, and extends the run for that. It excuses what the
 * connection can explain: a lack of progress of the nodes that depend on its client.
 */
class BlackholeMonitor implements Monitor<ProcessTypes> {
  /** The warnings of the run. There are none if a violation ended it before the program had had its time. */
  warnings: readonly Finding[] = [];
  private readonly view: WorldView<ProcessTypes>;
  private readonly report: Reporter;
  private readonly isNamed: boolean;
  /** All that have gone silent in this run, even if given up since. Only `stillUsed` sets `givenUpAt`. */
  private readonly silent: SilentConnection[] = [];
  readonly contacts = new Contacts();
  /** The first lack of progress that was excused although all connections had been given up in time. */
  private stall: ViolationDetail | null = null;
  /** The number of events before the run was extended. */
  private regularEvents: number | null = null;

  constructor(view: WorldView<ProcessTypes>, report: Reporter, isNamed: boolean) {
    this.view = view;
    this.report = report;
    this.isNamed = isNamed;
  }

  /** The number of connections that have gone silent. A fault silences none if its node ends before it has one. */
  get silenced(): number {
    return this.silent.length;
  }

  get outlastsFaults(): boolean {
    return this.silent.some(({ givenUpAt }) => (givenUpAt ?? Infinity) > this.view.recoveryFrom);
  }

  asOutage(violation: ViolationDetail): ViolationDetail {
    const silent = this.linkedTo(violation).find(({ givenUpAt }) => givenUpAt === null);
    // If the fault is named, `survives-blackhole` reports the connection itself.
    if (silent === undefined || this.isNamed) return violation;
    const line = `the connection from ${this.view.name(silent.client)} to ${silent.address} went silent, and ${this.formatUse(silent)}`;
    return {
      ...violation,
      message: OUTAGE_MESSAGE,
      evidence: [silent.event, ...(violation.evidence ?? [])].sort((a, b) => a - b),
      clues: [{ label: 'silent', lines: [line] }, ...(violation.clues ?? [])],
      remedy: `${this.hintFor(silent)} To accept the risk, give the system faults: { except: ['blackhole'] }.`,
    };
  }

  silenceBehind(violation: () => AffectedNodes, isOutage: boolean): 'pending' | 'final' | null {
    if (this.silent.length === 0) return null;
    const lasting = this.linkedTo(violation()).filter((each) => this.lasts(each));
    if (lasting.length === 0) return null;
    return lasting.some((each) => each.givenUpAt !== null || this.view.now < this.deadlineOf(each, isOutage))
      ? 'pending'
      : 'final';
  }

  onSend(from: NodeIndex, to: NodeIndex): void {
    this.contacts.add(from, to);
  }

  onNote(_node: NodeIndex, note: unknown): void {
    if (!isBlackholeNote(note)) return;
    const { now, events } = this.view;
    const siblings = new Set(this.connectionsLike(note).map(({ id }) => id));
    this.silent.push({
      ...note,
      since: now,
      event: events,
      siblings,
      givenUpAt: null,
      givenUpAfter: Infinity,
    });
    this.contacts.add(note.client, note.server);
    if (this.isNamed) this.report.exercise(SURVIVES_BLACKHOLE);
    this.report.wakeAt(now + CHECK_INTERVAL);
  }

  onWake(): void {
    if (this.stillUsed().length > 0) this.report.wakeAt(this.view.now + CHECK_INTERVAL);
  }

  overtime(end: Micros): Micros {
    this.regularEvents ??= this.view.events;
    const deadlines = this.stillUsed().map((each) => this.deadlineOf(each));
    return Math.min(end + CHECK_INTERVAL, Math.max(end, ...deadlines));
  }

  excuseFor(info: PropertyInfo, violation: ViolationDetail): Excuse | null {
    if (this.silent.length === 0 || info.id === SURVIVES_BLACKHOLE || violation.message === OUTAGE_MESSAGE)
      return null;
    const linked = this.linkedTo(violation);
    const isLiveness = info.kind === 'eventually';
    if (linked.length === 0 || (!isLiveness && (this.isNamed || !isObjective(info)))) return null;
    // The evidence of an objective consists of the requests that have missed it.
    const missedFrom = isLiveness ? Infinity : Math.min(...(violation.evidence ?? []));
    const causes = linked.filter((each) => this.lasts(each) || missedFrom <= each.givenUpAfter);
    // An idle connection may carry a subscription, but nothing shows that anybody waits for it.
    const isAwaited = causes.some((each) => !this.isIdle(each)) && this.isAllLinked(violation);
    if (isAwaited && (!isLiveness || ONE_CALL_VIOLATES.includes(info.id))) return WHILE_SILENT;
    // A program that has closed the connection must fail or retry its calls. Other properties may have missed a deadline.
    const mustHaveRecovered =
      this.isNamed ||
      (info.id === ANSWERS_IN_THE_END && !linked.some((each) => blocksServer(this.view, each)));
    if (mustHaveRecovered && causes.length === 0) return null;
    if (isLiveness) this.stall ??= violation;
    return AFTER_SILENCE;
  }

  onEnd(): void {
    this.warnings = this.findings();
    const [silent] = this.stillUsed();
    if (silent === undefined || !this.isNamed) return;
    this.report.violate(SURVIVES_BLACKHOLE, {
      node: silent.client,
      others: [silent.server],
      message: 'A program never recovers from a silent connection.',
      expected: `${this.view.name(silent.client)} gives up its connection to ${silent.address} within ${durationOfMicros(MAX_WAIT)}`,
      seen: this.formatUse(silent),
      remedy: this.hintFor(silent),
      evidence: [silent.event],
      since: silent.since,
    });
  }

  private deadlineOf({ since }: SilentConnection, isOutage = false): Micros {
    const extraEvents = this.view.events - (this.regularEvents ?? Infinity);
    return since + (!this.isNamed && !isOutage && extraEvents >= MAX_EXTRA_EVENTS ? MIN_WAIT : MAX_WAIT);
  }

  /** A connection that is given up during the recovery has shortened that, so the system gets time to react. */
  private lasts({ givenUpAt }: SilentConnection): boolean {
    const { now, recoveryFrom, plannedEnd = Infinity } = this.view;
    return (
      givenUpAt === null ||
      (givenUpAt > recoveryFrom && now <= Math.max(plannedEnd, givenUpAt + REACTION_TIME))
    );
  }

  /** Returns the silent connections whose clients can affect the nodes of a violation, by messages or shared files. */
  linkedTo({ node, others = [] }: AffectedNodes): readonly SilentConnection[] {
    const sharesFiles = (each: NodeIndex): boolean =>
      programOf(this.view.state(each))?.kernel.sharesFiles === true;
    return this.silent.filter(
      ({ client }) =>
        node === null ||
        [node, ...others].some((each) => this.contacts.areLinked(each, client) || sharesFiles(each)),
    );
  }

  /** A violation without a node may be that of any program, also of one that no silent connection can affect. */
  private isAllLinked({ node }: AffectedNodes): boolean {
    return (
      node !== null ||
      runningPrograms(this.view).every(({ kernel }) => this.linkedTo({ node: kernel.self }).length > 0)
    );
  }

  private findings(): readonly Finding[] {
    const finding = ({ client, address, since }: SilentConnection, detail: string): Finding => ({
      atMicros: since,
      kind: 'silent-connection',
      text: `${this.view.name(client)} never recovered from a silent connection to ${address}: ${detail}`,
    });
    const unnoticed = this.stillUsed().map((each) => ({
      ...finding(each, this.formatUse(each)),
      remedy: this.hintFor(each),
    }));
    const last = this.silent.at(-1);
    if (unnoticed.length > 0 || last === undefined || this.stall === null) return unnoticed;
    const noticedAfter = durationOfMicros((last.givenUpAt ?? last.since) - last.since);
    return [finding(last, `it gave the connection up within ${noticedAfter}, but then ${this.stall.seen}`)];
  }

  /** The connection itself; undefined once it is closed. */
  private connectionOf(silent: SilentConnection): Connection | undefined {
    return this.connectionsLike(silent).find(({ id }) => id === silent.connection);
  }

  /** Keep-alive sends no probe while data is unacknowledged, and the program may have enabled it already. */
  private hintFor(silent: SilentConnection): string {
    const connection = this.connectionOf(silent);
    if (connection?.isEnding === true) return CLOSING_HINT;
    if (connection !== undefined && connection.queued > 0) return TIMEOUT_HINT;
    return (connection?.keepAliveIdle ?? Infinity) < Infinity ? SHORTER_KEEP_ALIVE_HINT : HINT;
  }

  private isIdle(silent: SilentConnection): boolean {
    const connection = this.connectionOf(silent);
    return connection !== undefined && !connection.awaitsResponse && !connection.isEnding;
  }

  private formatUse(silent: SilentConnection): string {
    const connection = this.connectionOf(silent);
    const use =
      connection?.isEnding === true
        ? 'waited for it to close'
        : connection?.awaitsResponse === true
          ? 'awaited a response'
          : 'had it open';
    const waited = Math.round((this.view.now - silent.since) / SECOND) * SECOND;
    return `it still ${use} ${durationOfMicros(waited)} later`;
  }

  /** Returns the silent connections on which their clients still rely, and records when they stop. */
  private stillUsed(): readonly SilentConnection[] {
    for (const silent of this.silent) {
      if (silent.givenUpAt !== null) continue;
      const all = this.connectionsLike(silent);
      const own = all.find(({ id }) => id === silent.connection);
      // A FIN is never acknowledged either, so half-closing helps only if the client does not wait for that.
      const isReplaced = own?.isEnding === true && all.some(({ id }) => !silent.siblings.has(id));
      if (own === undefined || isReplaced)
        [silent.givenUpAt, silent.givenUpAfter] = [this.view.now, this.view.events];
    }
    return this.silent.filter(({ givenUpAt }) => givenUpAt === null);
  }

  /** Returns the established connections from the client of a silent connection to its server. */
  private connectionsLike({ client, server }: BlackholeNote): readonly Connection[] {
    const established = programOf(this.view.state(client))?.kernel.ports.established ?? [];
    return established.filter(({ side, peer }) => side === 'client' && peer === server);
  }
}
