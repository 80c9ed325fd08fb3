import type { ObligationResult } from '../../checks/property/obligations.ts';
import type { Monitor } from '../../checks/property/property.ts';
import { faultKey } from '../../faults/descriptor/fault-key.ts';
import { nodesOfFault } from '../../faults/map-nodes.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { Fault } from '../../primitives/plan/fault-plan.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import { namesFault } from '../../runs/input/drawn-faults.ts';
import type { StatedFault } from '../../runs/input/drawn-faults.ts';
import { auditOf } from '../../runs/results/audit.ts';
import type { Audit } from '../../runs/results/audit.ts';
import type { WorldView } from '../../checks/property/world-view.ts';
import type { AuditedRun } from './audited-run.ts';

const CUTS: readonly StatedFault[] = ['partition', 'isolate', 'cut', 'flap'];

/** The kinds of fault that affect only the messages on some links. */
export const LINK_FAULTS: readonly StatedFault[] = [...CUTS, 'clog', 'lossy', 'slow', 'duplicate'];

const DISK_FAULTS: readonly StatedFault[] = ['diskSlow', 'diskFull'];

/** Whether the system or its scenario has asked for a kind of fault, which must then have an effect in some run. */
export function needsEffect({ definition, scope }: AuditedRun, kind: StatedFault): boolean {
  return !scope.generatesFaults || namesFault(definition.faults, kind);
}

/** Returns the obligation that a kind of fault has an effect. `needs` says on what. */
export function effectOf(
  { scope }: AuditedRun,
  kind: StatedFault,
  needs: string,
  isMet: boolean,
): ObligationResult {
  return {
    id: `the effect of the fault '${kind}'`,
    isMet,
    reason: `because it never met ${needs}`,
    ...(scope.generatesFaults && { needsCampaign: true }),
  };
}

/** A fault of the network must meet a message, and one of a state machine's disk a save. Programs audit their own disks. */
export function effectAudit(run: AuditedRun): Audit {
  const planned = run.input.plan.faults.map(({ fault }) => faultKey(fault));
  const kinds = [...LINK_FAULTS, ...(run.system.programs.length === 0 ? DISK_FAULTS : [])].filter(
    (kind) => planned.some((key) => key === kind) && needsEffect(run, kind),
  );
  if (kinds.length === 0) return auditOf([]);
  const injected = new Map<StatedFault, boolean>();
  return {
    watches: [(view) => new EffectWatch(view, kinds, injected)],
    results: () =>
      [...injected].map(([kind, isMet]) =>
        effectOf(run, kind, DISK_FAULTS.includes(kind) ? 'a save' : 'a message', isMet),
      ),
  };
}

class EffectWatch implements Monitor<ProcessTypes> {
  private readonly view: WorldView<ProcessTypes>;
  private readonly kinds: readonly StatedFault[];
  /** Whether each kind that was injected has had an effect. */
  private readonly injected: Map<StatedFault, boolean>;
  /** The active faults whose kind has had no effect yet. */
  private readonly idle = new Map<Fault, StatedFault>();
  /** The time of the last message, by its sender and its receiver. */
  private readonly sentAt: (Micros | undefined)[][] = [];

  constructor(
    view: WorldView<ProcessTypes>,
    kinds: readonly StatedFault[],
    injected: Map<StatedFault, boolean>,
  ) {
    this.view = view;
    this.kinds = kinds;
    this.injected = injected;
  }

  onFault(fault: Fault, ended: boolean): void {
    const kind = this.kinds.find((each) => each === faultKey(fault));
    if (ended || kind === undefined || this.injected.get(kind) === true) return void this.idle.delete(fault);
    this.injected.set(kind, false);
    this.idle.set(fault, kind);
    // A cut also loses the messages that are in flight.
    for (const [from, times] of this.sentAt.entries())
      for (const [to, at] of (times ?? []).entries())
        if (
          at !== undefined &&
          CUTS.includes(kind) &&
          this.view.now - at <= this.view.link(from, to).latency[1]
        )
          this.record((each) => each === fault && this.view.link(from, to).cut);
  }

  onSend(from: NodeIndex, to: NodeIndex): void {
    (this.sentAt[from] ??= [])[to] = this.view.now;
    if (this.idle.size === 0) return;
    const { cut, clogged } = this.view.link(from, to);
    const ends = [this.view.name(from), this.view.name(to)];
    this.record((fault, kind) =>
      kind === 'slow' || kind === 'duplicate'
        ? nodesOfFault(fault).every((node) => ends.includes(node))
        : (cut && CUTS.includes(kind)) || (clogged && kind === 'clog'),
    );
  }

  onLost(): void {
    this.record((_fault, kind) => kind === 'lossy');
  }

  onSaving(node: NodeIndex): void {
    this.record((fault) => fault.kind === 'diskSlow' && fault.node === this.view.name(node));
  }

  onStop(_node: NodeIndex, reason: string | null): void {
    this.record((_fault, kind) => kind === 'diskFull' && reason === 'disk full');
  }

  private record(isHit: (fault: Fault, kind: StatedFault) => boolean): void {
    for (const [fault, kind] of this.idle)
      if (isHit(fault, kind)) {
        this.injected.set(kind, true);
        this.idle.delete(fault);
      }
  }
}
