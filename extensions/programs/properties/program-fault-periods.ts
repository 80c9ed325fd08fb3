import { ANY_CLIENT, FaultPeriods } from '../../../sim/index.ts';
import type { Fault, Micros, NodeIndex, ProcessTypes, WorldView } from '../../../sim/index.ts';
import type { FaultPeriod } from '../../../sim/checks/service/fault-periods.ts';
import { runsAfter } from '../runtime/termination.ts';
import { serviceFaultIn } from '../services/service-faults.ts';
import type { Contacts } from './contacts.ts';
import { runningPrograms } from './running-nodes.ts';

/** Records when the faults of a system of programs were active, including those that its mocks inject. */
export class ProgramFaultPeriods extends FaultPeriods {
  private readonly world: WorldView<ProcessTypes>;
  private readonly sharingFiles = new Set<NodeIndex>();

  constructor(view: WorldView<ProcessTypes>) {
    super(view, { ...ANY_CLIENT, runsAfter, faultIn: serviceFaultIn });
    this.world = view;
  }

  override onFault(fault: Fault, ended: boolean): void {
    super.onFault(fault, ended);
    for (const { kernel } of runningPrograms(this.world))
      if (kernel.sharesFiles) this.sharingFiles.add(kernel.self);
  }

  /** Returns the faults that hit one of some nodes, or separate two of them. Programs that share files pass on their faults, and those of their servers. */
  touching(isAmong: (node: NodeIndex) => boolean, contacts: Contacts): readonly FaultPeriod[] {
    const { world, sharingFiles } = this;
    const nodes = Array.from({ length: world.nodeCount }, (_, node) => node).filter(isAmong);
    if (nodes.some((node) => sharingFiles.has(node)))
      for (const each of sharingFiles) nodes.push(...contacts.calledBy(each));
    const names = new Set(nodes.map((node) => world.name(node)));
    return this.all.filter(
      ({ sides }) =>
        sides.filter((side) => side.some((name) => names.has(name))).length >= Math.min(2, sides.length),
    );
  }

  /** The time by which all faults that had begun at `time` were over. It is in the future while one lasts. */
  endOfFaultsBefore(time: Micros): Micros {
    return this.all.reduce((end, { from, until }) => (from <= time ? Math.max(end, until) : end), -Infinity);
  }
}
