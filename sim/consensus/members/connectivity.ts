import type { Fault } from '../../primitives/plan/fault-plan.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { LinkView, WorldView } from '../../checks/property/world-view.ts';

/** The faults that keep a running member from saving in its usual time. */
const DISK_FAULTS: readonly Fault['kind'][] = ['diskSlow', 'diskFull', 'syncError'];

/** Finds the members that can work together undisturbed. It must be created before the first fault. */
export class Connectivity {
  private readonly view: WorldView<ProcessTypes>;
  /** The condition of a link between members without a fault. */
  private readonly usual: LinkView | null;
  private readonly diskFaults = new Set<Fault>();

  constructor(view: WorldView<ProcessTypes>, [first, second]: readonly NodeIndex[]) {
    this.view = view;
    this.usual = first === undefined || second === undefined ? null : { ...view.link(first, second) };
  }

  onFault(fault: Fault, hasEnded: boolean): void {
    if (hasEnded) this.diskFaults.delete(fault);
    else if (DISK_FAULTS.includes(fault.kind)) this.diskFaults.add(fault);
  }

  /**
   * Returns the groups among the running members in which no disk and no link has a fault, and which are cut off from all
   * others in both directions. Raft promises no progress beside a member that is partly reachable, because that member can
   * depose every leader.
   */
  groupsAmong(running: readonly NodeIndex[]): readonly (readonly NodeIndex[])[] {
    return running.flatMap((first) => {
      const group = running.filter((other) => this.areConnected(first, other));
      const isClosed = (node: NodeIndex): boolean =>
        running.every((other) =>
          group.includes(other) ? this.areConnected(node, other) : this.areCut(node, other),
        );
      return group[0] === first && group.every((node) => isClosed(node) && !this.hasDiskFault(node))
        ? [group]
        : [];
    });
  }

  private areConnected(a: NodeIndex, b: NodeIndex): boolean {
    return a === b || (this.isUsual(this.view.link(a, b)) && this.isUsual(this.view.link(b, a)));
  }

  private areCut(a: NodeIndex, b: NodeIndex): boolean {
    return this.view.link(a, b).cut && this.view.link(b, a).cut;
  }

  private isUsual({ cut, clogged, loss, latency }: LinkView): boolean {
    const { usual } = this;
    return usual !== null && !cut && !clogged && loss <= usual.loss && latency[1] <= usual.latency[1];
  }

  private hasDiskFault(node: NodeIndex): boolean {
    return [...this.diskFaults].some((fault) => 'node' in fault && fault.node === this.view.name(node));
  }
}
