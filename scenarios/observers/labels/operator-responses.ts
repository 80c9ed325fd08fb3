import { handleHttpRequest } from '../../../core/controller/index.ts';
import type { OperatorAnswers } from '../../../sim/index.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { listOf } from '../../nodes/releases/own-version.ts';

const REQUEST = { kind: 'http', tag: 0, method: 'GET' } as const;
const LEADER_ENDPOINT = { ...REQUEST, target: '/health-checks/controller/raft' };
const RAFT_CHECKS = { ...REQUEST, target: '/raft-checks' };

/** The row of a listed controller. An HTML report compares them after every step, which is fastest for constants. */
const ROWS = {
  leader: { online: 'leader, online', offline: 'leader, offline' },
  voter: { online: 'voter, online', offline: 'voter, offline' },
  learner: { online: 'learner, online', offline: 'learner, offline' },
} as const;

/**
 * Returns a controller's responses to an operator's commands and health checks, or undefined for other nodes.
 * `now` is its own clock.
 */
export function operatorResponses(
  state: ClusterTypes['State'],
  now: number,
  names: readonly string[],
): OperatorAnswers | undefined {
  const controller = asController(state);
  if (controller === undefined) return undefined;
  const { status } = handleHttpRequest(controller.raft, LEADER_ENDPOINT, now);
  const { body } = handleHttpRequest(controller.raft, RAFT_CHECKS, now);
  const unhealthy = (body?.data.checks ?? []).filter(({ healthy }) => !healthy).map(({ id }) => id);
  const rows = listOf(controller).map(({ id, isLeader, isVoter, online }) => {
    const row = isLeader ? ROWS.leader : isVoter ? ROWS.voter : ROWS.learner;
    return [names[id] ?? String(id), online ? row.online : row.offline] as const;
  });
  return {
    'leaderless warning': controller.leaderless.level,
    'health check':
      unhealthy.length === 0 ? String(status) : `${status}, not healthy: ${unhealthy.join(', ')}`,
    'list controllers': rows.length === 0 ? 'empty' : Object.fromEntries(rows),
  };
}
