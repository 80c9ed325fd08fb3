import { rowOf } from './list-rows.ts';
import type { Memberships } from './memberships.ts';
import type { Observation } from './observation.ts';
import { runs } from './reachability.ts';

/** What a controller must show for a member, once that has been so for 3 s. */
export interface ExpectedStatus {
  /** The rule of converges-in-3s that decides it. */
  readonly rule: 1 | 2 | 3;
  /** The status in `list controllers`. */
  readonly online: boolean;
  /** The field of `/members`, which describes the controller's own connection. Undefined if both values are right. */
  readonly isConnected: boolean | undefined;
}

const DOWN: ExpectedStatus = { rule: 1, online: false, isConnected: false };
const HEALTHY: ExpectedStatus = { rule: 2, online: true, isConnected: true };

/**
 * Returns what an observer must show for a subject, or undefined if both statuses are right. `partitions` has the nodes
 * that are reachable from each node.
 */
export function expectedStatusOf(
  world: Observation,
  members: Memberships,
  observer: number,
  subject: number,
  partitions: readonly (readonly number[])[],
): ExpectedStatus | undefined {
  if (subject === observer) return HEALTHY;
  const partition = partitions[observer] ?? [];
  if (!partition.includes(subject)) {
    const isInContact =
      mayRespondWhileBlank(world, observer, subject, partition) ||
      mayRespondWhileBlank(world, subject, observer, partitions[subject] ?? []);
    return isInContact ? undefined : DOWN;
  }
  const isMember = members.isMember(observer);
  if (!(isMember || members.isNewcomer(observer)) || !members.lists(observer, subject)) return undefined;
  const areMembers = members.respondsTo(subject, observer);

  const condition = (a: number, b: number): string => world.connection(a, b).condition;
  const neighbours = partition.filter((node) => condition(observer, node) !== 'broken');
  const isHealthy = (node: number): boolean =>
    world.link(subject, node) === 'works' && world.link(node, subject) === 'works';
  if (areMembers && condition(observer, subject) === 'works' && neighbours.every(isHealthy)) return HEALTHY;
  if (!isMember) return undefined;

  const [leader, rival] = neighbours.filter((node) => world.responses(node)?.holdsLease === true);
  const reference = leader ?? observer;
  const reach = condition(reference, subject);
  if (rival !== undefined || condition(observer, reference) !== 'works' || reach === 'degraded')
    return undefined;
  if (!members.lists(reference, observer) || !members.lists(reference, subject)) return undefined;
  // A controller responds only to the heartbeats of the members that it knows, and to those of its leader.
  const followsLeader = leader !== undefined && members.isMember(subject);
  if (reach === 'works' && !followsLeader && !members.respondsTo(subject, reference)) return undefined;
  const own = condition(observer, subject);
  const isConnected = own === 'broken' ? false : own === 'works' && areMembers ? true : undefined;
  return { rule: 3, online: reach === 'works', isConnected };
}

/**
 * Returns whether a node is an initial member that has not learned of the bootstrap, and is connected to the `partition`
 * of a member. It is blank, but exchanges heartbeats.
 */
function mayRespondWhileBlank(
  world: Observation,
  member: number,
  blank: number,
  partition: readonly number[],
): boolean {
  if (world.disk(blank) !== null || !runs(world, blank)) return false;
  if (partition.every((node) => world.connection(node, blank).condition === 'broken')) return false;
  const listed = rowOf(world.responses(member), blank)?.incarnation;
  return listed !== undefined && listed === world.incarnation(blank);
}
