import type { Micros } from '../../primitives/clock/micros.ts';
import type { Fault, LinkRef, MicrosRange, NodeRef } from '../../primitives/plan/fault-plan.ts';
import type { NodeIndex } from '../../primitives/process/process.ts';

/** The expected condition of a link, derived from the active faults alone. */
export interface ExpectedCondition {
  readonly cut: boolean;
  readonly clogged: boolean;
  readonly loss: number;
  readonly duplicate: number;
  readonly latency: MicrosRange | null;
}

interface Entry {
  readonly fault: Fault;
  readonly injectedAt: Micros;
  /**
   * The position of this fault in the sequence of all injected faults and heals. A heal ends only the faults
   * with a lower number.
   */
  readonly order: number;
}

interface Heal {
  readonly target: NodeRef | LinkRef;
  readonly order: number;
}

/**
 * Tracks the active faults, and computes the expected condition of each link. It deliberately shares no code
 * with the network, so that the two can be compared.
 */
export class FaultTracker {
  private entries: Entry[] = [];
  private heals: Heal[] = [];
  private order = 0;
  private readonly name: (node: NodeIndex) => string;
  private readonly isMember: (node: NodeIndex) => boolean;

  constructor(name: (node: NodeIndex) => string, isMember: (node: NodeIndex) => boolean) {
    this.name = name;
    this.isMember = isMember;
  }

  /** Whether a `flap` is active, so that link conditions change over time. */
  get isFlapping(): boolean {
    return this.entries.some(({ fault }) => fault.kind === 'flap');
  }

  inject(fault: Fault, at: Micros): void {
    this.order += 1;
    if (fault.kind === 'heal') {
      if (fault.target === 'all') this.clear();
      else this.heals.push({ target: fault.target, order: this.order });
      return;
    }
    if (!actsOn(fault, 'node')) this.entries.push({ fault, injectedAt: at, order: this.order });
  }

  end(fault: Fault): void {
    this.entries = this.entries.filter((entry) => entry.fault !== fault);
    if (this.entries.length === 0) this.heals = [];
  }

  clear(): void {
    this.entries = [];
    this.heals = [];
  }

  /** Returns the active faults. */
  activeFaults(): readonly Fault[] {
    return this.entries.map(({ fault }) => fault);
  }

  /** Returns an active fault that should have ended before `now`, or null. */
  findOverdue(now: Micros): Fault | null {
    const late = this.entries.find(
      ({ fault, injectedAt }) => 'for' in fault && fault.for !== undefined && injectedAt + fault.for < now,
    );
    return late?.fault ?? null;
  }

  expectedCondition(from: NodeIndex, to: NodeIndex, now: Micros): ExpectedCondition {
    let cut = false;
    let clogged = false;
    let loss = 0;
    let duplicate = 0;
    let latency: MicrosRange | null = null;
    for (const { fault, injectedAt, order } of this.entries) {
      const effect = actsOn(fault, 'links') ? this.onLink(fault, from, to, now - injectedAt) : null;
      if (effect === null || this.isHealedSince(order, from, to)) continue;
      cut ||= effect.cut === true;
      clogged ||= effect.clogged === true;
      loss = Math.max(loss, effect.loss ?? 0);
      duplicate = Math.max(duplicate, effect.duplicate ?? 0);
      latency = slower(latency, effect.latency ?? null);
    }
    return { cut, clogged, loss, duplicate, latency };
  }

  /**
   * Returns the effect on a link of a fault that has been active for `elapsed`, or null if the fault does not
   * affect the link.
   */
  private onLink(
    fault: FaultOn<'links'>,
    from: NodeIndex,
    to: NodeIndex,
    elapsed: Micros,
  ): Partial<ExpectedCondition> | null {
    const sender = this.name(from);
    const receiver = this.name(to);
    switch (fault.kind) {
      case 'isolate': {
        const isAffected = fault.clients === true || this.isMember(from) === this.isMember(to);
        return isAffected && includes(fault.node, sender, receiver) ? { cut: true } : null;
      }
      case 'partition': {
        const a = fault.groups.findIndex((group) => group.includes(sender));
        const b = fault.groups.findIndex((group) => group.includes(receiver));
        return a >= 0 && b >= 0 && a !== b && !(fault.oneWay === true && a === 0) ? { cut: true } : null;
      }
      case 'cut':
        return includes(fault.link, sender, receiver) ? { cut: true } : null;
      case 'clog':
        return includes(fault.link, sender, receiver) ? { clogged: true } : null;
      case 'flap':
        return includes(fault.target, sender, receiver)
          ? { cut: cyclePositionOf(fault, elapsed) < fault.down }
          : null;
      case 'slow':
        return includes(fault.target, sender, receiver) ? { latency: fault.latency } : null;
      case 'lossy':
        return includes(fault.target, sender, receiver) ? { loss: fault.loss } : null;
      case 'duplicate':
        return includes(fault.target, sender, receiver) ? { duplicate: fault.rate } : null;
    }
  }

  private isHealedSince(order: number, from: NodeIndex, to: NodeIndex): boolean {
    const sender = this.name(from);
    const receiver = this.name(to);
    return this.heals.some((heal) => heal.order > order && includes(heal.target, sender, receiver));
  }
}

/**
 * Maps each kind of fault to what it acts on: `links`, `disk` or `node`. Link and disk faults stay active
 * until their `for` has elapsed. The monitor tracks node faults in its `NodeRecord`.
 */
const SUBJECTS = {
  isolate: 'links',
  partition: 'links',
  cut: 'links',
  flap: 'links',
  slow: 'links',
  lossy: 'links',
  duplicate: 'links',
  clog: 'links',
  diskSlow: 'disk',
  diskFull: 'disk',
  syncError: 'disk',
  heal: 'node',
  redeliver: 'node',
  blackhole: 'node',
  abandon: 'node',
  holdResponse: 'node',
  loseResponse: 'node',
  crash: 'node',
  restart: 'node',
  start: 'node',
  pause: 'node',
  drift: 'node',
  diskWipe: 'node',
  diskCorrupt: 'node',
} as const satisfies Record<Fault['kind'], 'links' | 'disk' | 'node'>;

/** The faults that act on the given subject: `links`, `disk` or `node`. */
export type FaultOn<Subject> = Extract<
  Fault,
  { readonly kind: { [K in Fault['kind']]: (typeof SUBJECTS)[K] extends Subject ? K : never }[Fault['kind']] }
>;

/** Whether a fault acts on the given subject. */
export function actsOn<Subject extends 'links' | 'disk' | 'node'>(
  fault: Fault,
  subject: Subject,
): fault is FaultOn<Subject> {
  return SUBJECTS[fault.kind] === subject;
}

function slower(a: MicrosRange | null, b: MicrosRange | null): MicrosRange | null {
  return a === null || b === null ? (a ?? b) : [Math.max(a[0], b[0]), Math.max(a[1], b[1])];
}

/**
 * Returns the position of a `flap` within its current cycle. If the fault ends exactly when the link would
 * change state, the link keeps its state until the fault ends.
 */
function cyclePositionOf(fault: Fault & { readonly kind: 'flap' }, elapsed: Micros): Micros {
  const last = fault.for === undefined ? elapsed : Math.min(elapsed, fault.for - 1);
  return last % (fault.down + fault.up);
}

function includes(target: NodeRef | LinkRef, sender: string, receiver: string): boolean {
  return typeof target === 'string'
    ? target === sender || target === receiver
    : target.from === sender && target.to === receiver;
}
