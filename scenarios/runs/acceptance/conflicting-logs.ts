import { termAt } from '../../../core/raft/index.ts';
import type { NodeIndex, Stream } from '../../../sim/index.ts';
import type { Routine } from '../../../sim/world/spec/acceptance.ts';
import { isWithinVoterLimit } from '../../properties/bounds.ts';
import { votersIn } from '../../properties/tracking/log-reading.ts';
import type { NewClient } from './new-client.ts';
import type { Phase } from './phase.ts';
import { loseMinority, settle } from './recovery.ts';

/** The number of entries that the deposed leader gets beyond those that a new leader appends by itself. */
const BACKLOG = 4;

/**
 * Leaves a bare majority whose logs conflict, and requires it to elect a leader. The leader is cut off with a backlog,
 * and its successor commits fewer entries. Then the successor is powered off, and the deposed leader returns: its log is
 * the longest, and the others end in a later term.
 */
export function* conflictingLogs(phase: Phase, client: NewClient, random: Stream): Routine<boolean> {
  const { cluster, bounds } = phase;
  const deposed = cluster.leader;
  if (!cluster.hasMajority(cluster.members, [deposed])) return false;
  if (!isWithinVoterLimit(votersIn(cluster.members))) return false;
  yield* depose(phase, deposed);
  yield* swap(phase, deposed, random);
  const description = 'an election by a bare majority with conflicting logs';
  yield* settle(phase, { name: 'failover', description, within: bounds.election });
  yield* client.write(cluster.leader);
  return true;
}

/** Cuts the leader off with a backlog, and waits until a successor has committed an entry. */
function* depose(phase: Phase, leader: NodeIndex): Routine {
  const { cluster, view, controls, bounds, steps } = phase;
  const [name, others] = [view.name(leader), namesExcept(phase, leader)];
  const termOf = (node: NodeIndex): number => cluster.state(node)?.raft.durable.term ?? 0;
  const term = termOf(leader);
  // It still hears the first vote request. With its old term, its own would later be refused whatever its log is.
  controls.fault({ kind: 'partition', groups: [others, [name]], oneWay: true });
  yield;
  // A new leader appends a no-op entry, and at most one for the status of each node.
  for (let id = 1; id <= 1 + cluster.nodes.length + BACKLOG; id += 1)
    controls.request(leader, { kind: 'open-session', tag: 0, client: id });
  let isIsolated = false;
  const within = bounds.election + bounds.entry;
  yield* steps.reach({ name: 'failover', description: `the failover from ${name}`, within }, () => {
    const successor = cluster.currentLeader();
    const raft = successor < 0 || successor === leader ? undefined : cluster.state(successor)?.raft;
    if (!isIsolated && (termOf(leader) > term || raft !== undefined)) {
      controls.fault({ kind: 'isolate', node: name });
      isIsolated = true;
    }
    const hasCommitted = raft !== undefined && termAt(raft.durable.log, raft.commit) === raft.durable.term;
    return hasCommitted ? null : { nodes: [], what: 'no other leader has committed an entry' };
  });
}

/** Powers off the successor and all other voters that can be spared, and reconnects the deposed leader. */
function* swap(phase: Phase, deposed: NodeIndex, random: Stream): Routine {
  const { cluster, view, controls, bounds } = phase;
  const name = view.name(deposed);
  const successor = cluster.currentLeader();
  const others = cluster.nodes.filter((node) => node !== deposed && node !== successor);
  controls.fault({ kind: 'heal', target: name });
  // The others would usually win the race, and never judge the longer log. So it hears nothing until one of them has.
  controls.fault({ kind: 'partition', groups: [[name], namesExcept(phase, deposed)], oneWay: true });
  yield* loseMinority(phase, [successor, ...random.shuffle(others)]);
  const since = view.now;
  while (cluster.lastVoteResponseTo(deposed) < since && view.now < since + bounds.election) yield;
  controls.fault({ kind: 'heal', target: name });
  yield;
}

function namesExcept({ cluster, view }: Phase, node: NodeIndex): readonly string[] {
  return cluster.nodes.filter((other) => other !== node).map((other) => view.name(other));
}
