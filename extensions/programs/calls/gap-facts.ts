import { durationOfMicros } from '../../../sim/format/text/number-format.ts';
import { MILLISECOND, MINUTE } from '../../../sim/index.ts';
import type { Clue, Fault, Micros, NodeIndex, ProcessTypes, WorldView } from '../../../sim/index.ts';
import type { FactRecorder } from '../../../sim/checks/property/report-formatters.ts';
import { GAP_CLUE } from '../../../sim/primitives/process/clue.ts';
import { shortenStatements } from '../databases/shared/short-statement.ts';
import { isSegment } from '../os/tcp/segment.ts';
import { formatSender } from '../runtime/labels/sending-lines.ts';
import { shorten } from '../runtime/labels/short-text.ts';
import { callLogIn, completedBy } from './call-log.ts';
import { fingerprintOf, haveSameResult, patternOf } from './call.ts';
import type { Call } from './call.ts';

/** A gap that has ended this long before a violation says little about it. */
const MAX_AGE = MINUTE;

/** A call that may still await its reply. */
type OpenCall = Pick<Call, 'client' | 'connection' | 'operation'> & Partial<Call>;

/** A call, and the segment that has carried it, from which its source line is known. */
interface Sent<C extends OpenCall = Call> {
  readonly call: C;
  readonly segment: object | undefined;
}

/** A fault that has hit a program between the result of a call and its next call. */
interface Gap {
  readonly first: Sent;
  /** The program's last calls with a result, which have found the work that `first` belongs to. */
  readonly recent: readonly Call[];
  readonly fault: Fault;
  readonly from: Micros;
  /** The time of the last call or fault that belongs to it. */
  lastAt: Micros;
  /** The time at which the program has got the response. */
  until?: Micros;
  /** Another call with the same result in the gap, or else the first one that conflicts with `first`. */
  rival?: Sent;
  /** The connection on which the program has continued. */
  continuesOn?: string;
  /** The program's next call. If it never gets the response, this is the later call that is most like `first`. */
  next?: Sent<OpenCall>;
}

/** Follows the faults that hit a program between two calls, and describes the latest of them beside a violation. */
export class GapFacts implements FactRecorder {
  private readonly view: WorldView<ProcessTypes>;
  private gaps: readonly Gap[] = [];
  /** By connection: the last segment with data for the server. */
  private readonly segments = new Map<string, object>();
  /** The last call of each program that has had a result, until its response arrives. */
  private readonly inFlight = new Map<NodeIndex, Sent & { readonly at: Micros }>();
  /** The gap whose program gets its response in an event. */
  private resuming: { readonly gap: Gap; readonly event: number } | null = null;

  constructor(view: WorldView<ProcessTypes>) {
    this.view = view;
  }

  onStep(_node: NodeIndex, _before: unknown, state: unknown): void {
    for (const call of completedBy(state)) {
      const sent = this.withSegment(call);
      if (call.hasResult) this.inFlight.set(call.client, { ...sent, at: this.view.now });
      for (const gap of this.gaps) {
        if (call.hasResult && gap.until === undefined && isRival(gap, call)) gap.rival = sent;
        this.follow(gap, call);
      }
    }
  }

  onFault(fault: Fault, ended: boolean): void {
    const { now } = this.view;
    if (
      ended ||
      !('node' in fault) ||
      !(isFinal(fault) || fault.kind === 'pause' || fault.kind === 'holdResponse')
    )
      return;
    const [, first] = [...this.inFlight].find(([node]) => this.view.name(node) === fault.node) ?? [];
    // SQLite responds within the step of its call.
    if (first === undefined || (first.call.connection === null && first.at < now)) return;
    this.inFlight.delete(first.call.client);
    const recent = callLogIn(this.view)?.resultsOf(first.call.client) ?? [];
    this.gaps = [
      ...this.gaps.filter(({ lastAt }) => now - lastAt < MAX_AGE),
      { first, recent, fault, from: now, lastAt: now },
    ];
  }

  onDeliver(_from: NodeIndex, to: NodeIndex, payload: unknown): void {
    if (!isSegment(payload) || payload.kind !== 'data') return;
    const { connection } = payload;
    if (payload.to === 'server') return void this.segments.set(connection, payload);
    if (this.inFlight.get(to)?.call.connection === connection) this.inFlight.delete(to);
    const { now } = this.view;
    for (const gap of this.gaps) {
      const { fault, first, until = now } = gap;
      // A response can have several segments, which all arrive at the end of the pause.
      if (fault.kind === 'pause' && until === now && first.call.connection === connection) this.resume(gap);
    }
  }

  /** One of the timers at the end of a hold passes the response on. */
  onTimer(node: NodeIndex): void {
    const { view } = this;
    for (const gap of this.gaps) {
      const { fault, first, from, until, continuesOn } = gap;
      if (fault.kind !== 'holdResponse' || first.call.client !== node || continuesOn !== undefined) continue;
      const isReleased = view.now > from && callLogIn(view)?.held.has(first.call) === false;
      if (until === undefined ? isReleased : until === view.now) this.resume(gap);
    }
  }

  onSend(_from: NodeIndex, _to: NodeIndex, payload: unknown): void {
    if (this.resuming?.event !== this.view.events || !isSegment(payload)) return;
    if (payload.kind === 'syn' || (payload.kind === 'data' && payload.to === 'server'))
      this.resuming.gap.continuesOn ??= payload.connection;
  }

  factsOf(): readonly Clue[] {
    const { view, gaps } = this;
    // A statement violates an invariant before its response leaves.
    for (const call of callLogIn(view)?.unanswered.values() ?? [])
      for (const gap of gaps) if (call.receivedIn > gap.first.call.repliedIn) this.follow(gap, call);
    const latest = gaps.toSorted((a, b) => a.lastAt - b.lastAt).at(-1);
    return latest === undefined || view.now - latest.lastAt >= MAX_AGE
      ? []
      : [{ label: GAP_CLUE, lines: this.linesOf(latest) }];
  }

  private withSegment<C extends OpenCall>(call: C): Sent<C> {
    return { call, segment: this.segments.get(call.connection ?? '') };
  }

  private resume(gap: Gap): void {
    gap.until ??= this.view.now;
    gap.lastAt = this.view.now;
    this.resuming = { gap, event: this.view.events };
  }

  private follow(gap: Gap, call: OpenCall): void {
    if (!isNext(gap, call)) return;
    gap.next = this.withSegment(call);
    gap.lastAt = this.view.now;
    gap.until ??= this.view.now;
  }

  private linesOf({ first, fault, from, until, rival, next }: Gap): readonly string[] {
    const { view } = this;
    const client = view.name(first.call.client);
    const line = (prefix: string, sent: Sent<OpenCall> | undefined): string | [] => {
      if (sent === undefined) return [];
      const { call, segment = {} } = sent;
      const result = call.reply === undefined ? '' : ` → ${shorten(call.reply.result)}`;
      return `${prefix}${view.name(call.client)}${formatSender(segment)}: ${shortenStatements([call.operation.text])}${result}`;
    };
    if (isFinal(fault)) {
      const cause =
        fault.kind === 'crash' ? `${client} ends before it continues` : `${client} never gets this response`;
      return [line('', first), cause, line('later ', next)].flat();
    }
    const unit = 10 * MILLISECOND;
    const length = durationOfMicros(Math.round(((until ?? view.now) - from) / unit) * unit);
    const cause =
      fault.kind === 'pause' ? `${client} is paused for ${length}` : `this response is held for ${length}`;
    return [line('', first), cause, line('meanwhile ', rival), line('then ', next)].flat();
  }
}

/** Whether the program never gets its response. */
function isFinal({ kind }: Fault): boolean {
  return kind === 'crash' || kind === 'loseResponse';
}

function isNext({ fault, first: { call: first }, continuesOn, next }: Gap, call: OpenCall): boolean {
  if (!isFinal(fault))
    return (
      next === undefined &&
      (first.connection === null ? call.client === first.client : call.connection === continuesOn)
    );
  const isAlike = call.hasResult !== false && (call.pattern ?? patternOf(call.operation)) === first.pattern;
  return isAlike && (next === undefined || likeness(first, call) > likeness(first, next.call));
}

/** Counts the words that two calls have at the same position, in their texts and the rows that they have found. */
function likeness(one: Call, other: OpenCall): number {
  const { operation, reply } = other;
  const words = fingerprintOf(one).split(/[^a-z\d]+/i);
  const text =
    reply === undefined || reply.rows === undefined ? operation.text : fingerprintOf({ operation, reply });
  return text.split(/[^a-z\d]+/i).filter((word, at) => word === words[at]).length;
}

function isRival(gap: Gap, call: Call): boolean {
  return conflictOf(gap, call) > (gap.rival === undefined ? 0 : conflictOf(gap, gap.rival.call));
}

/**
 * Ranks a call in the gap: it has the result of the first call (4) or of one before it (3), writes the tables of the first (2),
 * or reads those that it has written (1).
 */
function conflictOf({ first, recent }: Gap, call: Call): number {
  const { reads, writes } = first.call.operation;
  const isTouched = (table: string): boolean => reads.includes(table) || writes.includes(table);
  const repeats = (earlier: Call): boolean =>
    call.pattern === earlier.pattern && haveSameResult(earlier, call);
  if (repeats(first.call)) return 4;
  if (call.client !== first.call.client && call.operation.reads.some(isTouched) && recent.some(repeats))
    return 3;
  if (call.operation.writes.some(isTouched)) return 2;
  return Number(call.operation.reads.some((table) => writes.includes(table)));
}
