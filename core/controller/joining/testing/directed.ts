import type { NodeId } from '../../../process/process.ts';
import type { JoinNote, JoinOutcome } from '../index.ts';
import { JoinNetwork } from './join-network.ts';
import { replicateAll } from './schedule.ts';
import { addressOf } from './test-context.ts';

/** Returns a test network with one cluster of nodes 0 to 2, led by node 0, and blank nodes 3 to 5. */
export function oneCluster(): JoinNetwork {
  const net = new JoinNetwork([[0, 1, 2]], 6);
  for (const id of [3, 4, 5]) net.node(id).contacts = [0, 1, 2];
  net.elect(net.cluster(0), 0);
  replicateAll(net);
  return net;
}

/** Runs the network without faults for `seconds`, in steps of 100 ms. */
export function runWithoutFaults(net: JoinNetwork, seconds: number): void {
  for (let step = 0; step < 10 * seconds; step += 1) {
    for (let count = net.flights.length; count > 0; count -= 1) net.deliver(0);
    replicateAll(net);
    net.advance(100_000);
  }
}

/** Requests a join, runs the network without faults, and returns the outcome. */
export function join(
  net: JoinNetwork,
  at: NodeId,
  node: NodeId,
  suffrage: 'voter' | 'learner' = 'voter',
  address: string = addressOf(node),
): JoinOutcome {
  const request = net.requestJoin(at, node, suffrage, address);
  runWithoutFaults(net, 7);
  return outcomeOf(net, request);
}

export function outcomeOf(net: JoinNetwork, request: number): JoinOutcome {
  const outcome = net.checker.requests.get(request)?.outcome;
  if (outcome === undefined || outcome === null) throw new Error(`request ${request} is not answered`);
  return outcome;
}

/** Returns a one-word label for a join's outcome: `joined`, `repeated` or the refusal code. */
export function labelOf(outcome: JoinOutcome): string {
  if (outcome.kind === 'refused') return outcome.refusal.code;
  return outcome.repeated ? 'repeated' : 'joined';
}

/** Returns one audit line for each step of all joins so far. */
export function audit(net: JoinNetwork): readonly string[] {
  return net.checker.notes.flatMap(({ note }) => (note.kind === 'join-audit' ? [line(note)] : []));
}

function line(note: Extract<JoinNote, { kind: 'join-audit' }>): string {
  return `${note.layer} ${note.outcome}: ${note.found}`;
}

/** Delivers all messages in flight that have this kind, and no others. */
export function deliverOnly(net: JoinNetwork, kind: string): void {
  for (let at = 0; at < net.flights.length;) {
    if (net.flights[at]?.message.kind === kind) net.deliver(at);
    else at += 1;
  }
}

/** Returns a node's suffrage in the committed configuration, or null if it is not a member. */
export function suffrageOf(net: JoinNetwork, node: NodeId): string | null {
  return net.committed(net.cluster(0)).find((member) => member.id === node)?.suffrage ?? null;
}
