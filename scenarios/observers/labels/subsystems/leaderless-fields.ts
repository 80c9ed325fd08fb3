import type { ControllerState } from '../../../../core/controller/index.ts';
import { durationOfMicros } from '../../../../sim/format/text/number-format.ts';
import type { ClockFormat, StateFields } from '../../../../sim/index.ts';
import { NONE, formatFlag, formatTime } from '../field-format.ts';
import type { NodeNames } from '../field-format.ts';

/**
 * Returns the report fields for a controller's leaderless warning: the known leader, since when there has
 * been none, the level reported, and the past episodes.
 */
export function leaderlessState(
  { raft, leaderless }: ControllerState,
  names: NodeNames,
  time: ClockFormat,
): StateFields {
  const { since, leaderSeenAt, level, history } = leaderless;
  const last = history.at(-1);
  return {
    leader: names.of(raft.leader),
    'leaderless since': formatTime(since, time),
    'leader seen at': formatTime(leaderSeenAt, time),
    'level reported': level,
    'episodes recorded': String(history.length),
    'last episode':
      last === undefined
        ? NONE
        : `${durationOfMicros(last.length)} from ${time(last.since)}, level ${last.level}`,
    'in a cluster': formatFlag(raft.configuration.members.length > 0 && !raft.durable.removed),
  };
}

/**
 * Returns the report fields with the thresholds of a controller's leaderless warning, and its last contact
 * with a leader.
 */
export function leaderlessDetails({ fixed, raft }: ControllerState, time: ClockFormat): StateFields {
  const { warnAfter, criticalAfter, settledAfter } = fixed.settings.leaderless;
  return {
    ...(raft.leader >= 0 &&
      raft.role.kind !== 'leader' && { 'leader heard at': formatTime(raft.heardAt, time) }),
    'warning after': durationOfMicros(warnAfter),
    'critical after': durationOfMicros(criticalAfter),
    'leader settled after': durationOfMicros(settledAfter),
  };
}
