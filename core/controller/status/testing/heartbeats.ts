import { onHeartbeat } from '../evidence.ts';
import type { StatusHeartbeat, StatusState } from '../status-state.ts';
import { startStatus } from '../status.ts';
import { at, follower, recordingOutbox } from './recording-outbox.ts';

/** One millisecond, in microseconds. */
export const MS = 1000;
/** One second, in microseconds. */
export const SECOND = 1000 * MS;

/** Returns a heartbeat from a member to node 0. */
export function heartbeat(from: number, changes: Partial<StatusHeartbeat> = {}): StatusHeartbeat {
  return {
    kind: 'heartbeat',
    incarnation: from + 1,
    to: 1,
    sentAt: 0,
    echo: -1,
    latest: changes.echo ?? -1,
    held: 0,
    preferred: false,
    view: null,
    ...changes,
  };
}

/**
 * Returns the status of follower node 0 after it has received a heartbeat with this echo from each of
 * `nodes`.
 */
export function statusWithProofs(nodes: readonly number[], now: number, echo: number): StatusState {
  const { out } = recordingOutbox();
  let status = startStatus(at(0, follower()), out);
  for (const node of nodes) {
    status = onHeartbeat(status, node, heartbeat(node, { sentAt: 1, echo }), at(now, follower()), out);
  }
  return status;
}
