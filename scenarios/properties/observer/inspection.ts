import type { LeaderlessEpisode, ListedMember } from '../../../core/controller/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { FOREIGN } from '../../nodes/raft-cluster/outsiders.ts';
import { asController, diskOf } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { responseOf } from '../../nodes/releases/own-version.ts';
import type { View } from '../cluster.ts';
import type { ClusterData, Responses } from '../documented/observation.ts';
import { isInitialised } from '../tracking/disk-state.ts';

const LIST = { kind: 'list-controllers', tag: 0 } as const;
const MEMBERS = { kind: 'list-members', tag: 0 } as const;
const EPISODES = { kind: 'list-episodes', tag: 0 } as const;
const LEADER_ENDPOINT = {
  kind: 'http',
  tag: 0,
  method: 'GET',
  target: '/health-checks/controller/raft',
} as const;
const RAFT_CHECKS = { kind: 'http', tag: 0, method: 'GET', target: '/raft-checks' } as const;

/** The simulator does not hold the disk of the other cluster's controller. */
const FOREIGN_DATA: ClusterData = { cluster: -1, incarnation: -1 };

/** Returns a controller's responses at this local time, or undefined if the state is not a running controller's. */
export function responsesOf(state: ClusterTypes['State'] | undefined, now: Micros): Responses | undefined {
  const running = asController(state);
  if (running === undefined) return undefined;
  const [list, health] = [responseOf(running, LIST, now), responseOf(running, RAFT_CHECKS, now)];
  const body = health?.kind === 'http-response' ? health.body : null;
  const passes = (check: string): boolean =>
    body?.data.checks.some(({ id, healthy }) => id === check && healthy) === true;
  return {
    list: list?.kind === 'controllers' ? list.controllers : [],
    holdsLease: body?.raft?.isLeader === true,
    knowsLeader: passes('raft.leader'),
    isMember: passes('raft.member'),
  };
}

/** Returns the rows of a controller's `GET /members` at this local time. */
export function membersOf(state: ClusterTypes['State'] | undefined, now: Micros): readonly ListedMember[] {
  const running = asController(state);
  const response = running && responseOf(running, MEMBERS, now);
  return response?.kind === 'members' ? response.members : [];
}

/** Returns the leaderless episodes that a controller lists at this local time. */
export function episodesOf(
  state: ClusterTypes['State'] | undefined,
  now: Micros,
): readonly LeaderlessEpisode[] {
  const running = asController(state);
  const response = running && responseOf(running, EPISODES, now);
  return response?.kind === 'episodes' && response.tag === EPISODES.tag ? response.episodes : [];
}

/** Returns whether the status or the body of a controller's leader endpoint claims leadership at this local time. */
export function claimsToLead(state: ClusterTypes['State'] | undefined, now: Micros): boolean {
  const running = asController(state);
  const response = running && responseOf(running, LEADER_ENDPOINT, now);
  return (
    response?.kind === 'http-response' && (response.status === 200 || response.body?.raft?.isLeader === true)
  );
}

/** Returns whether two sets of responses agree in everything that a specification reads. */
export function isSameResponses(a: Responses, b: Responses): boolean {
  if (a.holdsLease !== b.holdsLease || a.knowsLeader !== b.knowsLeader || a.isMember !== b.isMember)
    return false;
  if (a.list.length !== b.list.length) return false;
  return a.list.every((row, index) => {
    const other = b.list[index];
    const isSameMember =
      row.id === other?.id && row.incarnation === other.incarnation && row.suffrage === other.suffrage;
    return (
      isSameMember &&
      row.isLeader === other.isLeader &&
      row.online === other.online &&
      row.local === other.local
    );
  });
}

/** Reads the identity from a node's disk, or returns null if that has no cluster data. */
export function clusterDataOf(view: View, node: number): ClusterData | null {
  const disk = diskOf(view.durable(node));
  if (disk === undefined) return view.name(node) === FOREIGN ? FOREIGN_DATA : null;
  if (!isInitialised(disk)) return null;
  const { joining, founding } = disk.membership;
  return joining.cluster === 0
    ? { cluster: founding?.decided?.cluster ?? 0, incarnation: disk.raft.incarnation }
    : { cluster: joining.cluster, incarnation: joining.ticket };
}
