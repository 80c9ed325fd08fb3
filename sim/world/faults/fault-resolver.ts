import type { Fault, LinkRef, NodeRef } from '../../primitives/plan/fault-plan.ts';
import { mapNodes } from '../../faults/map-nodes.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { WorldState } from '../state/world-state.ts';
import type { WorldView } from '../../checks/property/world-view.ts';

/**
 * Replaces the symbols of a fault with node names at the time of its injection. Within one fault, each symbol
 * resolves to a different node: a second `@follower` is another follower, and `cut: { from: @leader, to: @any
 * }` never cuts a node off from itself.
 */
export class FaultResolver<T extends ProcessTypes> {
  private readonly world: WorldState<T>;
  private readonly view: WorldView<T>;
  /** The nodes that the current fault already names. */
  private mentioned: NodeIndex[] = [];

  constructor(world: WorldState<T>, view: WorldView<T>) {
    this.world = world;
    this.view = view;
  }

  /** Returns the index of the node with this name. */
  index(name: string): NodeIndex {
    const index = this.world.machines.findIndex((machine) => machine.name === name);
    if (index < 0) throw new Error(`the plan names a node that does not exist: ${name}`);
    return index;
  }

  /** Returns the fault with its symbols replaced by names, or null if a symbol matches no node. */
  resolve(fault: Fault): Fault | null {
    this.mentioned = [];
    return mapNodes(fault, { node: (ref) => this.name(ref), link: (ref) => this.link(ref) });
  }

  private link(ref: LinkRef): LinkRef | null {
    // Reserve a node that is named explicitly, so that a symbol cannot resolve to it.
    if (!isSymbol(ref.to)) this.mentioned.push(this.index(ref.to));
    const from = this.name(ref.from);
    const to = isSymbol(ref.to) ? this.name(ref.to) : ref.to;
    return from === null || to === null || from === to ? null : { from, to };
  }

  private name(ref: NodeRef): string | null {
    if (!isSymbol(ref)) {
      this.mentioned.push(this.index(ref));
      return ref;
    }
    for (const node of this.world.system.resolve(ref, this.view)) {
      if (!this.mentioned.includes(node)) {
        this.mentioned.push(node);
        return this.world.machine(node).name;
      }
    }
    return null;
  }
}

/** Whether a reference is a symbol (`@leader`), not a node's name. */
function isSymbol(ref: NodeRef): boolean {
  return ref.startsWith('@');
}
