import type { PropertyInfo } from '../../checks/property/property.ts';
import { OPERATION_STEPS } from '../acceptance/steps.ts';
import type { Consensus } from '../declaration.ts';

/** The measure of the wait for a new leader. */
export const FAILOVER = 'failoverMs';
/** The measure of a member's lag. */
export const CATCH_UP = 'catchUpMs';

/** The liveness of elections. */
export const LEADER_RETURNS: PropertyInfo = {
  id: 'leader-returns',
  sentence: 'A connected majority gets a leader.',
  requirements: [],
  kind: 'eventually',
  measureDescriptions: { [FAILOVER]: 'Time for which a connected majority waits for its next leader' },
};

/** The liveness of replication. */
export const FOLLOWERS_CATCH_UP: PropertyInfo = {
  id: 'followers-catch-up',
  sentence: 'Each member of a connected majority applies what its leader has applied.',
  requirements: [],
  kind: 'eventually',
  measureDescriptions: {
    [CATCH_UP]: 'Time until a connected member has applied what its leader had applied',
  },
};

/** The liveness of the service. */
export const LEADER_COMMITS: PropertyInfo = {
  id: 'leader-commits-again',
  sentence: 'After the faults, the leader of a connected majority commits new requests.',
  requirements: [],
  kind: 'eventually',
};

/** The liveness of membership changes and transfers. */
export const OPERATIONS_SUCCEED: PropertyInfo = {
  id: 'operations-succeed',
  sentence: "After the faults, a healthy cluster performs an operator's operations.",
  requirements: [],
  kind: 'eventually',
};

/** Returns the liveness properties for which a declaration has the fields. */
export function livenessPropertiesOf({ applied, operations = {} }: Consensus): readonly PropertyInfo[] {
  return [
    LEADER_RETURNS,
    ...(applied === undefined ? [] : [FOLLOWERS_CATCH_UP, LEADER_COMMITS]),
    ...(OPERATION_STEPS.some((kind) => operations[kind] !== undefined) ? [OPERATIONS_SUCCEED] : []),
  ];
}
