import type { Monitor, NodeIndex, ProcessTypes, WorldView } from '../../../sim/index.ts';
import type { Kernel } from '../runtime/kernel.ts';
import { programOf } from '../runtime/program-states.ts';
import type { Call } from './call.ts';

/** The number of results that are kept for each client. Others can follow the one after which it is paused. */
const KEPT_RESULTS = 8;

/** A call to which the server has not replied yet. */
export type Unanswered = Pick<Call, 'client' | 'connection' | 'operation' | 'receivedIn'>;

/** The recent calls of all programs in one world. */
export class CallLog {
  /** The calls whose responses a fault is holding back. */
  readonly held = new Set<Call>();
  /** By connection: the operation that has arrived last, until the server has replied. */
  readonly unanswered = new Map<string, Unanswered>();
  private completed: Call[] = [];
  private readonly results = new Map<NodeIndex, readonly Call[]>();

  add(call: Call): void {
    if (this.completed[0]?.repliedIn === call.repliedIn) this.completed.push(call);
    else this.completed = [call];
    if (call.hasResult)
      this.results.set(call.client, [...this.resultsOf(call.client).slice(1 - KEPT_RESULTS), call]);
  }

  /** The calls to which a server has replied in this event, if no reply has followed it. */
  completedIn(event: number): readonly Call[] {
    return this.completed[0]?.repliedIn === event ? this.completed : [];
  }

  /** The last calls of a program that have had a result, the oldest first. */
  resultsOf(client: NodeIndex): readonly Call[] {
    return this.results.get(client) ?? [];
  }
}

/** The key is the node list of a world. */
const worlds = new WeakMap<readonly string[], CallLog>();

/** Returns the log of the world in which a program runs. */
export function callLogOf({ nodes }: Pick<Kernel, 'nodes'>): CallLog {
  return worlds.getOrInsertComputed(nodes, () => new CallLog());
}

/** Returns the log of a world, or undefined while none of its programs is running. */
export function callLogIn(view: WorldView<ProcessTypes>): CallLog | undefined {
  for (let node = 0; node < view.nodeCount; node += 1) {
    const program = programOf(view.state(node));
    if (program !== undefined) return callLogOf(program.kernel);
  }
  return undefined;
}

/** Returns the calls that have completed in the step which has led to this state of a node. */
export function completedBy(state: unknown): readonly Call[] {
  const kernel = programOf(state)?.kernel;
  return kernel === undefined ? [] : callLogOf(kernel).completedIn(kernel.event);
}

/** Returns a monitor that passes each completed call to a function. */
export function trackCalls(onCall: (call: Call) => void): Monitor<ProcessTypes> {
  return {
    onStep(_node, _before, state) {
      for (const call of completedBy(state)) onCall(call);
    },
  };
}
