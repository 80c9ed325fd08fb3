import { handleHttpRequest } from '../../../core/controller/index.ts';
import type { OperatorAnswers } from '../../../sim/index.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { listOf } from '../../nodes/releases/own-version.ts';

const REQUEST = { kind: 'http', tag: 0, method: 'GET' } as const;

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
  const { status } = handleHttpRequest(
    controller.raft,
    { ...REQUEST, target: '/health-checks/controller/raft' },
    now,
  );
  const { body } = handleHttpRequest(controller.raft, { ...REQUEST, target: '/raft-checks' }, now);
  const unhealthy = (body?.data.checks ?? []).filter(({ healthy }) => !healthy).map(({ id }) => id);
  const rows = listOf(controller).map(({ id, isLeader, isVoter, online }) => {
    const role = isLeader ? 'leader' : isVoter ? 'voter' : 'learner';
    return [names[id] ?? String(id), `${role}, ${online ? 'online' : 'offline'}`] as const;
  });
  return {
    'leaderless warning': controller.leaderless.level,
    'health check':
      unhealthy.length === 0 ? String(status) : `${status}, not healthy: ${unhealthy.join(', ')}`,
    'list controllers': rows.length === 0 ? 'empty' : Object.fromEntries(rows),
  };
}
