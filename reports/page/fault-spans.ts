import { descriptorOf, effectOf, isLinkOf, nodesOfFault } from '../../sim/index.ts';
import type { Fault, FaultEffect, LinkRef, Micros, NodeRef, TraceEvent } from '../../sim/index.ts';
import { formatFault } from '../../sim/format/text/fault.ts';
import { effectsOf } from '../failure/trace-fields.ts';
import type { FaultSpan } from './page-data.ts';
import { dequal } from 'dequal';

/** A fault of the plan, and the event that injected or armed it. */
interface PlannedFault {
  readonly fault: Fault;
  readonly plannedIn: number;
}

interface Span extends PlannedFault {
  /** The number of the event in which the fault took effect. */
  readonly event: number;
  readonly from: Micros;
  /** The end of the span, or Infinity while it is not known. */
  until: Micros;
}

/**
 * Derives from a trace when each fault was in effect. An armed fault starts when it triggers, and repairs have no span. A fault
 * that is healed on only some of its links stays in effect.
 */
export class FaultSpans {
  private readonly spans: Span[] = [];
  /**
   * The faults that wait for their trigger (`when`), oldest first. `fire` starts one that the trace names;
   * `trigger` infers one from a crash or an isolation. A fault that still waits when its node goes down, or
   * when the recovery begins, gets no span.
   */
  private armed: PlannedFault[] = [];
  /** The spans of the signals that are on their way to their programs. */
  private readonly undelivered = new Set<Span>();
  /** The time of the latest event, in microseconds. */
  private now = 0;

  /** Takes the next event of the run. */
  add(event: TraceEvent): void {
    this.now = event.t;
    const effects = effectsOf(event);
    if (effects.some((effect) => 'skipped' in effect)) return;
    if (event.e === 'recovery') {
      this.armed = [];
      this.end(() => true);
    }
    if (event.e === 'start') this.endAt(event['node'], 'crash');
    if (event.e === 'resume') this.endAt(event['node'], 'pause');
    if (event.e === 'timer') this.deliverSignal(event);
    for (const { isolated, down, reason, fired, note } of effects) {
      if (note !== undefined) this.followProgram(event['node'], note);
      if (fired !== undefined) this.fire(fired, event);
      if (isolated !== undefined) this.trigger('links', isolated, event);
      if (down === undefined) continue;
      if (reason === null && event.e !== 'fault') this.trigger('crash', down, event);
      this.armed = this.armed.filter(({ fault }) => !isAt(fault, down));
      this.endAt(down, 'pause');
    }
    if (event.e !== 'fault') return;
    const fault = event['fault'] as Fault;
    const planned = { fault, plannedIn: event.n };
    const effect = effectOf(fault);
    if (effect.kind === 'heal') this.end((active) => heals(effect.target, active));
    else if ('when' in fault && fault.when !== undefined) this.armed.push(planned);
    else if (descriptorOf(fault).isRepair !== true) this.start(planned, event);
  }

  /** The spans in order of their start; none lasts beyond the last event. */
  finish(positionOf: (node: string) => number): FaultSpan[] {
    return this.spans.map(({ fault, plannedIn, event, from, until }) => ({
      plannedIn,
      event,
      from,
      until: Math.min(until, this.now),
      nodes: [...new Set(nodesOfFault(fault).map(positionOf))].filter((node) => node >= 0),
      label: signalOf(fault) ?? descriptorOf(fault).label,
      description: formatFault(fault),
    }));
  }

  private start(planned: PlannedFault, event: TraceEvent): void {
    const { fault } = planned;
    // A signal takes a pure process down at once.
    const isKilled = signalOf(fault) !== undefined && effectsOf(event).some(({ down }) => isAt(fault, down));
    const until = isKilled ? Infinity : event.t + durationOf(fault);
    const span = { ...planned, event: event.n, from: event.t, until };
    this.spans.push(span);
    if (signalOf(span.fault) !== undefined) this.undelivered.add(span);
  }

  /** A program gets a signal as a timer of that name. If no fault has announced the signal, an armed one has triggered. */
  private deliverSignal(event: TraceEvent): void {
    const isSent = ({ fault }: PlannedFault): boolean =>
      isAt(fault, event['node']) && signalOf(fault) === event['timer'];
    const armed = this.armed.find(isSent);
    if (armed !== undefined && ![...this.undelivered].some(isSent)) this.fire(armed.fault, event);
    for (const span of this.undelivered) if (isSent(span)) this.undelivered.delete(span);
  }

  /** A signal that kills a program is in effect until the program starts again. */
  private followProgram(node: unknown, note: unknown): void {
    const { kind, signal } = Object(note) as { readonly kind?: unknown; readonly signal?: unknown };
    if (kind === 'start') this.endAt(node, 'crash');
    if (kind !== 'end' || typeof signal !== 'string') return;
    const span = this.spans.findLast(({ fault }) => isAt(fault, node) && signalOf(fault) === signal);
    if (span?.from === this.now) span.until = Infinity;
  }

  private fire(fault: unknown, event: TraceEvent): void {
    const planned = this.armed.find((each) => dequal(each.fault, fault));
    this.armed = this.armed.filter((each) => each !== planned);
    if (planned !== undefined) this.start(planned, event);
  }

  private trigger(kind: FaultEffect['kind'], node: unknown, event: TraceEvent): void {
    const planned = this.armed.find(({ fault }) => effectOf(fault).kind === kind && isAt(fault, node));
    if (planned === undefined) return;
    this.armed = this.armed.filter((each) => each !== planned);
    this.start(planned, event);
  }

  private endAt(node: unknown, kind: FaultEffect['kind']): void {
    this.end((fault) => effectOf(fault).kind === kind && isAt(fault, node));
  }

  private end(isEnded: (fault: Fault) => boolean): void {
    for (const span of this.spans) if (span.until > this.now && isEnded(span.fault)) span.until = this.now;
  }
}

function signalOf(fault: Fault): string | undefined {
  return 'signal' in fault ? fault.signal : undefined;
}

function isAt(fault: Fault, node: unknown): boolean {
  return 'node' in fault && fault.node === node;
}

/**
 * Returns how long a fault lasts. A crash lasts until its node restarts, so it is Infinity here, while a
 * deployment and the sending of a signal take no time.
 */
function durationOf(fault: Fault): Micros {
  const effect = effectOf(fault);
  if (effect.kind === 'crash') return effect.signal === undefined ? Infinity : 0;
  if (effect.kind === 'deploy' || effect.kind === 'endConnection' || effect.kind === 'redeliver') return 0;
  return ('for' in fault ? fault.for : undefined) ?? Infinity;
}

/** Whether healing a target ends a fault on all its links. */
function heals(target: NodeRef | LinkRef, fault: Fault): boolean {
  if (target === 'all') return true;
  const effect = effectOf(fault);
  if (effect.kind !== 'links') return false;
  // The empty name, which no node has, stands for all nodes that the fault does not name.
  const nodes = [...nodesOfFault(fault), ''].map((name) => ({ name, member: true }));
  return effect.links(nodes).every((link) => isLinkOf(target, link));
}
