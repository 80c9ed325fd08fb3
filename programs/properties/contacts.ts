import type { NodeIndex } from '../../sim/index.ts';

/** The groups of nodes that have exchanged messages, directly or through others. */
export class Contacts {
  /** For each node, another one of its group. The group's root has none. */
  private readonly parents: NodeIndex[] = [];

  add(a: NodeIndex, b: NodeIndex): void {
    const [first, second] = [this.rootOf(a), this.rootOf(b)];
    if (first !== second) this.parents[first] = second;
  }

  areLinked(a: NodeIndex, b: NodeIndex): boolean {
    return this.rootOf(a) === this.rootOf(b);
  }

  private rootOf(node: NodeIndex): NodeIndex {
    const parent = this.parents[node];
    return parent === undefined ? node : this.rootOf(parent);
  }
}
