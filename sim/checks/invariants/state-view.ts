import type { Micros } from '../../primitives/clock/micros.ts';
import { HiddenState, UnseenState } from '../../primitives/process/process.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { WorldView } from '../property/world-view.ts';

/**
 * The state of every node after the current event.
 *
 * ```ts
 * always<Member>('at most one node leads', (world) => {
 *   return world.nodes.filter((name) => world.state(name)?.leads === true).length <= 1;
 * });
 * ```
 */
export interface StateView<State> {
  /** True time in microseconds since the start of the run. Nodes cannot read it. */
  readonly now: Micros;
  /** Names of all nodes, in the system's order. */
  readonly nodes: readonly string[];
  /**
   * The node's state after its last step whose saves are durable. Undefined while the node is down, or until a program
   * has exported what its `state` option reads.
   *
   * @throws {Error} if there is no such node
   */
  state(node: string): State | undefined;
  /** The node's own clock in microseconds, for comparison with times in its state. */
  clock(node: string): Micros;
  /**
   * Whether two nodes can work together as they do without faults: both are up and not paused, their disks are neither
   * slow nor full, and no fault cuts, clogs or slows the links between them, or makes them lose messages.
   */
  linkWorks(a: string, b: string): boolean;
}

/** The state of a program that exposes none. */
export const NOTHING: unknown = Object.freeze({});

/** Returns a {@link StateView} of a running world. */
export function stateViewOf<T extends ProcessTypes>(view: WorldView<T>): StateView<T['State']> {
  const names = (): string[] => Array.from({ length: view.nodeCount }, (_, node) => view.name(node));
  let nodes = names();
  const indexOf = (name: string): number => {
    if (nodes.length < view.nodeCount) nodes = names();
    const index = nodes.indexOf(name);
    if (index < 0) throw new Error(`there is no node '${name}'; available: ${nodes.join(', ')}`);
    return index;
  };
  return {
    get now() {
      return view.now;
    },
    get nodes() {
      // A script can add nodes during the run.
      if (nodes.length < view.nodeCount) nodes = names();
      return nodes;
    },
    state(name) {
      const state = view.state(indexOf(name));
      if (state instanceof HiddenState) return NOTHING;
      return state instanceof UnseenState ? undefined : state;
    },
    clock: (name) => view.localClock(indexOf(name)),
    linkWorks: (a, b) => view.linkWorks?.(indexOf(a), indexOf(b)) ?? true,
  };
}
