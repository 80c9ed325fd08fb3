import { met, missed } from '../../checks/property/claim.ts';
import type { Claim } from '../../checks/property/claim.ts';
import { faultKey } from '../../faults/descriptor/fault-key.ts';
import { nodesOfFault } from '../../faults/map-nodes.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { Fault } from '../../primitives/plan/fault-plan.ts';
import { namesFault } from '../../runs/input/drawn-faults.ts';
import type { StatedFault } from '../../runs/input/drawn-faults.ts';
import type { Audit, AuditedRun } from './audited-run.ts';

const CUTS: readonly StatedFault[] = ['partition', 'isolate', 'cut', 'flap'];

/** The kinds of fault that affect only the messages on some links. */
export const LINK_FAULTS: readonly StatedFault[] = [...CUTS, 'clog', 'lossy', 'slow', 'duplicate'];

const DISK_FAULTS: readonly StatedFault[] = ['diskSlow', 'diskFull'];

/** Whether the system or its scenario has asked for a kind of fault, which must then have an effect in some run. */
export function needsEffect({ definition, scope }: AuditedRun, kind: StatedFault): boolean {
  return !scope.generatesFaults || namesFault(definition.faults, kind);
}

const effectOf = (kind: string): string => `the effect of the fault '${kind}'`;

/** Claims that a kind of fault has no effect. `needs` says on what it would have one. */
export function noEffect({ scope }: AuditedRun, kind: StatedFault, needs: string): Claim {
  const claim = missed(effectOf(kind), `because it never met ${needs}`);
  return scope.generatesFaults ? { ...claim, scope: 'campaign' } : claim;
}

/** Refutes {@link noEffect}. */
export const hasEffect = (kind: string): Claim => met(effectOf(kind));

/** A fault of the network must meet a message, and one of a state machine's disk a save. Programs audit their own disks. */
export const effectAudit: Audit = (run) => {
  const { view, claim } = run;
  const planned = run.input.plan.faults.map(({ fault }) => faultKey(fault));
  /** The kinds that have had no effect yet, and their active faults. */
  let kinds = [...LINK_FAULTS, ...(run.system.programs.length === 0 ? DISK_FAULTS : [])].filter(
    (kind) => planned.some((key) => key === kind) && needsEffect(run, kind),
  );
  if (kinds.length === 0) return;
  const idle = new Map<Fault, StatedFault>();
  /** The time of the last message, by its sender and its receiver. */
  const sentAt: (Micros | undefined)[][] = [];
  const record = (isHit: (fault: Fault, kind: StatedFault) => boolean): void => {
    for (const [fault, kind] of idle)
      if (isHit(fault, kind)) {
        claim(hasEffect(kind));
        kinds = kinds.filter((each) => each !== kind);
        idle.delete(fault);
      }
  };
  return {
    onFault(fault, ended) {
      const kind = kinds.find((each) => each === faultKey(fault));
      if (ended || kind === undefined) return void idle.delete(fault);
      claim(noEffect(run, kind, DISK_FAULTS.includes(kind) ? 'a save' : 'a message'));
      idle.set(fault, kind);
      // A cut also loses the messages that are in flight.
      for (const [from, times] of sentAt.entries())
        for (const [to, at] of (times ?? []).entries())
          if (at !== undefined && CUTS.includes(kind) && view.now - at <= view.link(from, to).latency[1])
            record((each) => each === fault && view.link(from, to).cut);
    },
    onSend(from, to) {
      (sentAt[from] ??= [])[to] = view.now;
      if (idle.size === 0) return;
      const { cut, clogged } = view.link(from, to);
      const ends = [view.name(from), view.name(to)];
      record((fault, kind) =>
        kind === 'slow' || kind === 'duplicate'
          ? nodesOfFault(fault).every((node) => ends.includes(node))
          : (cut && CUTS.includes(kind)) || (clogged && kind === 'clog'),
      );
    },
    onLost: () => record((_fault, kind) => kind === 'lossy'),
    onSaving: (node) => record((fault) => fault.kind === 'diskSlow' && fault.node === view.name(node)),
    onStop: (_node, reason) => record((_fault, kind) => kind === 'diskFull' && reason === 'disk full'),
  };
};
