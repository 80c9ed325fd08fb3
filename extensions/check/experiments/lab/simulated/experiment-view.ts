import type { NodeIndex, ProcessTypes, WorldView } from '../../../../../sim/index.ts';
import { programOf } from '../../../../programs/runtime/program-states.ts';

type View = WorldView<ProcessTypes>;

/** The exit code after SIGKILL. */
const KILLED = 137;

/**
 * Returns the view of a run that begins now, and also has the `clients` that a check leaves out. They follow the nodes
 * of `view`, and look like its last one, which is the check's own client. A service that the check has killed is down,
 * as after the fault `crash`.
 */
export function experimentView(view: View, clients: readonly string[]): View {
  const { now: start, nodeCount } = view;
  const own: Partial<View> = {
    get now() {
      return view.now - start;
    },
    nodeCount: nodeCount + clients.length,
    name: (node) => clients[node - nodeCount] ?? view.name(node),
    state(node) {
      const state = view.state(Math.min(node, nodeCount - 1));
      return programOf(state)?.termination.exitCode === KILLED ? undefined : state;
    },
  };
  const real = (node: NodeIndex | undefined): unknown =>
    typeof node === 'number' ? Math.min(node, nodeCount - 1) : node;
  // The view itself may be frozen, which would forbid other values.
  return new Proxy({} as View, {
    get(_target, key) {
      if (key in own) return Reflect.get(own, key) as unknown;
      const member: unknown = Reflect.get(view, key);
      if (typeof member !== 'function') return member;
      return (node?: NodeIndex, ...rest: unknown[]): unknown => member.call(view, real(node), ...rest);
    },
  });
}
