import type { NodeIndex } from '../../../sim/index.ts';

/** The groups of nodes that have exchanged messages, directly or through others. */
export class Contacts {
  /** For each node, another one of its group. The group's root has none. */
  private readonly parents: NodeIndex[] = [];
  /** For each node, those to which it has sent the first message between the two. */
  private readonly callees: Set<NodeIndex>[] = [];

  add(a: NodeIndex, b: NodeIndex): void {
    if (this.callees[a]?.has(b) === true || this.callees[b]?.has(a) === true) return;
    (this.callees[a] ??= new Set()).add(b);
    const [first, second] = [this.rootOf(a), this.rootOf(b)];
    if (first !== second) this.parents[first] = second;
  }

  areLinked(a: NodeIndex, b: NodeIndex): boolean {
    return this.rootOf(a) === this.rootOf(b);
  }

  /** Whether a node calls another, directly or through others, or is called by it, as a member is by its peer. */
  mayNeed(node: NodeIndex, other: NodeIndex): boolean {
    return this.calledBy(node).has(other) || this.callees[other]?.has(node) === true;
  }

  /** Returns a node and all that it calls, directly or through others. `counts` selects among the calls. */
  calledBy(
    node: NodeIndex,
    counts: (caller: NodeIndex, callee: NodeIndex) => boolean = () => true,
  ): ReadonlySet<NodeIndex> {
    const called = new Set([node]);
    for (const each of called)
      for (const callee of this.callees[each] ?? []) if (counts(each, callee)) called.add(callee);
    return called;
  }

  /** Returns some nodes and all that are linked to them, except through one of `ends`, which are left out. */
  around(nodes: Iterable<NodeIndex>, ends: ReadonlySet<NodeIndex>): ReadonlySet<NodeIndex> {
    const found = new Set(nodes);
    for (const each of found) {
      const callers = this.callees.flatMap((callees, caller) => (callees.has(each) ? caller : []));
      for (const other of [...(this.callees[each] ?? []), ...callers]) if (!ends.has(other)) found.add(other);
    }
    return found;
  }

  private rootOf(node: NodeIndex): NodeIndex {
    const parent = this.parents[node];
    return parent === undefined ? node : this.rootOf(parent);
  }
}
