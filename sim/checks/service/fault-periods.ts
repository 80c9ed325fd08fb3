import type { Micros } from '../../primitives/clock/micros.ts';
import { faultKey } from '../../faults/descriptor/fault-key.ts';
import type { Fault } from '../../primitives/plan/fault-plan.ts';
import { nodesOfFault } from '../../faults/map-nodes.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { Monitor } from '../property/property.ts';
import type { WorldView } from '../property/world-view.ts';
import type { ClientTerms, Span } from './client-waits.ts';

/** The time in which a fault was active. `until` is Infinity while it still is. */
export interface FaultPeriod extends Span {
  /** The fault's key in a scenario file, followed by its nodes: `crash stock`. */
  readonly name: string;
  /** The names of the nodes that it separates, by side. A fault of one node has one side. */
  readonly sides: readonly (readonly string[])[];
}

interface OpenPeriod extends FaultPeriod {
  until: Micros;
}

/**
 * The kinds that are not recorded: repairs, and drift, which never ends and which every clock has to some
 * degree.
 */
const IGNORED: ReadonlySet<string> = new Set(['heal', 'start', 'restart', 'drift']);

/** The faults that last until their node, or its process, runs again. */
const STOPPING: ReadonlySet<string> = new Set([
  'crash',
  'kill',
  'diskWipe',
  'diskCorrupt',
  'upgrade',
  'downgrade',
]);

/** The faults that take no time. */
const INSTANT: ReadonlySet<string> = new Set(['reset', 'terminate', 'blackhole', 'abandon', 'loseResponse']);

/** Records when each fault of a run was active. */
export class FaultPeriods implements Monitor<ProcessTypes> {
  /** The recorded periods, in the order in which they began. */
  readonly all: OpenPeriod[] = [];
  readonly onNote?: (node: NodeIndex, note: unknown) => void;
  private readonly view: WorldView<ProcessTypes>;
  /** The active faults whose end the world reports. */
  private readonly active = new Map<Fault, OpenPeriod>();
  /**
   * The faults that have stopped each node or are about to, keyed by node name. A process can keep running
   * for a while after a signal.
   *
   * The period of a fault on a running node therefore begins with no length. `onStop` reopens the node's
   * latest period, and `onStart` ends all of them.
   */
  private readonly stopping = new Map<string, OpenPeriod[]>();
  private readonly down = new Set<string>();

  constructor(view: WorldView<ProcessTypes>, { runsAfter, faultIn }: ClientTerms) {
    this.view = view;
    if (runsAfter === undefined && faultIn === undefined) return;
    this.onNote = (node, note) => {
      const runs = runsAfter?.(note);
      if (runs === true) this.onStart(node);
      if (runs === false) this.onStop(node);
      const key = faultIn?.(note);
      if (key !== undefined) this.begin(`${key} ${view.name(node)}`, view.now, [[view.name(node)]]);
    };
  }

  onFault(fault: Fault, ended: boolean): void {
    const { now } = this.view;
    if (ended) {
      const period = this.active.get(fault);
      if (period !== undefined) period.until = Math.min(period.until, now);
      this.active.delete(fault);
      return;
    }
    const key = faultKey(fault);
    if (IGNORED.has(key)) return;
    const nodes = fault.kind === 'partition' ? [] : nodesOfFault(fault);
    const name = `${key} ${nodes.join(' → ')}`.trimEnd();
    const [node = ''] = nodes;
    const sides = fault.kind === 'partition' ? fault.groups : nodes.map((each) => [each]);
    if (STOPPING.has(key)) {
      const period = this.begin(name, this.down.has(node) ? Infinity : now, sides);
      this.stopping.set(node, [...(this.stopping.get(node) ?? []), period]);
    } else if (INSTANT.has(key)) this.begin(name, now, sides);
    else
      this.active.set(
        fault,
        this.begin(name, now + (('for' in fault ? fault.for : null) ?? Infinity), sides),
      );
  }

  onStop(node: NodeIndex): void {
    const name = this.view.name(node);
    this.down.add(name);
    const last = this.stopping.get(name)?.at(-1);
    if (last !== undefined) last.until = Infinity;
  }

  onStart(node: NodeIndex): void {
    const name = this.view.name(node);
    this.down.delete(name);
    for (const period of this.stopping.get(name) ?? []) period.until = Math.min(period.until, this.view.now);
    this.stopping.delete(name);
  }

  private begin(name: string, until: Micros, sides: FaultPeriod['sides']): OpenPeriod {
    const period = { name, sides, from: this.view.now, until };
    this.all.push(period);
    return period;
  }
}
