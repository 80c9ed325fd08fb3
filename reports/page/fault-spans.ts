import { endsConnection, faultKey, faultWord, nodesOfFault } from '../../sim/index.ts';
import type { Fault, LinkRef, Micros, NodeRef, TraceEvent } from '../../sim/index.ts';
import { formatFault } from '../../sim/format/text/fault.ts';
import { effectsOf } from '../failure/trace-fields.ts';
import type { FaultSpan } from './page-data.ts';

/** Labels that differ from the kind of the fault. */
const LABELS: ReadonlyMap<string, string> = new Map([
  ['isolate', 'isolation'],
  ['cut', 'cut link'],
  ['flap', 'flapping'],
  ['slow', 'slow link'],
  ['lossy', 'packet loss'],
  ['duplicate', 'duplicates'],
  ['clog', 'clogged link'],
  ['drift', 'clock drift'],
  ['diskSlow', 'slow disk'],
  ['diskFull', 'full disk'],
  ['diskWipe', 'disk wipe'],
  ['diskCorrupt', 'corrupt disk'],
  ['reset', 'connection reset'],
  ['terminate', 'terminated session'],
  ['dns', 'DNS outage'],
]);

const REPAIRS: readonly string[] = ['start', 'restart', 'heal'];

/** A fault of the plan, and the event that injected or armed it. */
interface Planned {
  readonly fault: Fault;
  readonly plannedIn: number;
}

interface Span extends Planned {
  readonly event: number;
  readonly from: Micros;
  /** Infinity while no end is known. */
  until: Micros;
}

/**
 * Derives from a trace when each fault was in effect. An armed fault starts when it triggers, and repairs have no span. A fault
 * that is healed on only some of its links stays in effect.
 */
export class FaultSpans {
  private readonly spans: Span[] = [];
  private armed: Planned[] = [];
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
    for (const { isolated, down, reason, fired } of effects) {
      if (fired !== undefined) this.fire(fired, event);
      if (isolated !== undefined) this.trigger('isolate', isolated, event);
      if (down === undefined) continue;
      if (reason === null && event.e !== 'fault') this.trigger('crash', down, event);
      this.armed = this.armed.filter(({ fault }) => !isAt(fault, down));
      this.endAt(down, 'pause');
    }
    if (event.e !== 'fault') return;
    const fault = event['fault'] as Fault;
    const planned = { fault, plannedIn: event.n };
    if (fault.kind === 'heal') this.end((active) => heals(fault.target, active));
    else if ('when' in fault && fault.when !== undefined) this.armed.push(planned);
    else if (!REPAIRS.includes(faultWord(fault))) this.start(planned, event);
  }

  /** The spans in order of their start; none lasts beyond the last event. */
  finish(positionOf: (node: string) => number): FaultSpan[] {
    return this.spans.map(({ fault, plannedIn, event, from, until }) => ({
      plannedIn,
      event,
      from,
      until: Math.min(until, this.now),
      nodes: [...new Set(nodesOfFault(fault).map(positionOf))].filter((node) => node >= 0),
      label:
        ('signal' in fault ? fault.signal : undefined) ?? LABELS.get(faultKey(fault)) ?? faultWord(fault),
      description: formatFault(fault),
    }));
  }

  private start(planned: Planned, { n, t }: TraceEvent): void {
    this.spans.push({ ...planned, event: n, from: t, until: t + durationOf(planned.fault) });
  }

  private fire(fault: unknown, event: TraceEvent): void {
    const planned = this.armed.find((each) => JSON.stringify(each.fault) === JSON.stringify(fault));
    this.armed = this.armed.filter((each) => each !== planned);
    if (planned !== undefined) this.start(planned, event);
  }

  private trigger(kind: Fault['kind'], node: unknown, event: TraceEvent): void {
    const planned = this.armed.find(({ fault }) => fault.kind === kind && isAt(fault, node));
    if (planned === undefined) return;
    this.armed = this.armed.filter((each) => each !== planned);
    this.start(planned, event);
  }

  private endAt(node: unknown, kind: Fault['kind']): void {
    this.end((fault) => fault.kind === kind && isAt(fault, node));
  }

  private end(isEnded: (fault: Fault) => boolean): void {
    for (const span of this.spans) if (span.until > this.now && isEnded(span.fault)) span.until = this.now;
  }
}

function isAt(fault: Fault, node: unknown): boolean {
  return 'node' in fault && fault.node === node;
}

/** A crash lasts until its node starts; a signal and a change of version take no time. */
function durationOf(fault: Fault): Micros {
  if (fault.kind === 'crash') return fault.signal === undefined ? Infinity : 0;
  if (fault.kind === 'restart' || endsConnection(fault)) return 0;
  return ('for' in fault ? fault.for : undefined) ?? Infinity;
}

/** Whether healing a target ends a fault on all its links. */
function heals(target: NodeRef | LinkRef, fault: Fault): boolean {
  if (target === 'all') return true;
  if (fault.kind === 'isolate') return fault.node === target;
  if (fault.kind === 'partition') {
    const others = fault.groups.filter((group) => group.some((node) => node !== target));
    return others.length <= 1;
  }
  const affected = 'link' in fault ? fault.link : 'target' in fault ? fault.target : null;
  if (affected === null || typeof affected === 'string') return affected === target;
  return typeof target === 'string'
    ? affected.from === target || affected.to === target
    : affected.from === target.from && affected.to === target.to;
}
