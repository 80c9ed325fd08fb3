import type { Micros, NodeIndex } from '../../../sim/index.ts';
import type { Goal } from '../../../sim/checks/property/acceptance-result.ts';
import type { Routine } from '../../../sim/world/spec/acceptance.ts';
import { everywhereWithin, leaseSlack } from '../../properties/bounds.ts';
import { LogGrowth } from '../../properties/recovery/settled.ts';
import { powerOff } from './phase.ts';
import type { Phase } from './phase.ts';

/** The kinds of message that carry an operator's request, to a controller or from there to the leader. */
const OPERATOR_REQUESTS = ['init', 'join', 'join-ask', 'operate', 'operate-ask'];

/** The kinds of message that can open a session. */
const SESSION_REQUESTS = ['open-session', 'forward'];

/** Lets the nodes restart after the faults, and powers off other clusters, which would compete for blank nodes. */
export function* endFaults(phase: Phase): Routine {
  const { cluster, view, bounds, settings } = phase;
  const formedBy = view.now + settings.retry.max + bounds.election;
  const isStarting = (node: number): boolean => view.isUp(node) && cluster.state(node) === undefined;
  do yield;
  while (
    cluster.hasApiOutage() ||
    ((cluster.id === 0 || cluster.nodes.some(isStarting)) && view.now < formedBy)
  );
  for (const node of cluster.rivals()) powerOff(phase, node);
  yield;
}

/** Powers off as many of the candidates, in their order, as every configuration in which a member believes can spare. */
export function* loseMinority(phase: Phase, candidates: readonly NodeIndex[]): Routine<boolean> {
  const { cluster, minority } = phase;
  const configurations = cluster.configurations();
  for (const node of candidates) {
    const votes = configurations.some((members) =>
      cluster.running(members).some(({ id, suffrage }) => id === node && suffrage === 'voter'),
    );
    if (!votes || !configurations.every((members) => cluster.hasMajority(members, [...minority, node])))
      continue;
    minority.push(node);
    powerOff(phase, node);
  }
  yield;
  return minority.length > 0;
}

/**
 * Waits until the cluster has recovered, and every request from the time of the faults has ended. Returns false if no
 * cluster has formed, if it has lost the disks of a majority, or if none of its members runs.
 */
export function* recover(phase: Phase): Routine<boolean> {
  const { cluster, context, settings, bounds, controls, minority, view } = phase;
  if (cluster.id === 0 || (cluster.hasLostDisks && !cluster.canElectLeader())) return false;
  // A client gives up after the first attempt that ends past its timeout, and a controller after its own timeout.
  const clients = (context.clientTimeout ?? 0) + (context.clientAttemptTimeout ?? 0);
  const requests =
    clients + Math.max(settings.operate.timeout, settings.join.timeout + settings.join.bindTimeout);
  // A delayed copy of an operator's request takes effect again, even after the operator has got its response.
  // If `maxSessions` is low, a delayed request to open a session can evict the new client's session.
  const kinds = [
    ...OPERATOR_REQUESTS,
    ...(context.options.maxSessions < view.nodeCount ? SESSION_REQUESTS : []),
  ];
  const arrivedBy = Math.max(...kinds.map((kind) => controls.arrivedBy(kind)));
  const within = Math.max(0, arrivedBy - view.now) + bounds.election + requests + settlingTime(phase);
  const growth = new LogGrowth(everywhereWithin(context));
  const start = view.now;
  yield* phase.steps.reach({ name: 'recovery', description: 'the recovery', within }, () => {
    // Requests and messages from the time of the faults can still form a cluster, or change the voters.
    for (const node of cluster.rivals()) powerOff(phase, node);
    if (minority.length > 0 && !cluster.canElectLeader())
      for (const node of minority.splice(0)) controls.start(node);
    if (view.now <= arrivedBy)
      return { nodes: [], what: 'a request from the time of the faults is still in flight' };
    return (
      // A fault that has ended can still depose the leader, until a quorum has acknowledged a later heartbeat.
      cluster.leaderWithoutContactFor(Math.max(view.now - start, leaseSlack(context))) ??
      cluster.whyNotReady(growth) ??
      cluster.waitingClient() ??
      cluster.forwardingNode()
    );
  });
  cluster.updateMembers();
  return cluster.leader >= 0;
}

/** Waits until the cluster is settled and idle again. The time for that is added to the goal's own. */
export function* settle(phase: Phase, goal: Pick<Goal, 'description'> & Partial<Goal>): Routine {
  const within = (goal.within ?? 0) + settlingTime(phase);
  const growth = new LogGrowth(everywhereWithin(phase.context));
  yield* phase.steps.reach({ name: 'settling', ...goal, within }, () => phase.cluster.whyNotReady(growth));
  phase.cluster.updateMembers();
}

/** Returns the time for a change that has to wait for those that the cluster makes by itself. */
export function changeTime({ cluster, bounds }: Phase): Micros {
  return (1 + cluster.ownChanges()) * bounds.change + bounds.interruption;
}

/** A new member may need the whole log, one batch at a time, and is then promoted by a change. */
function settlingTime(phase: Phase): Micros {
  const { maxAppendEntries, maxApplyBatch, applyDelay } = phase.context.options;
  const entries = phase.cluster.longestLog();
  const catchUp =
    Math.ceil(entries / maxAppendEntries) * phase.bounds.entry +
    Math.ceil(entries / maxApplyBatch) * applyDelay;
  return catchUp + changeTime(phase);
}
