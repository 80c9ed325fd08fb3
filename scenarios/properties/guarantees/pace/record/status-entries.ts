import type { ClusterLog } from '../../../cluster.ts';
import { entryOf, lastIndexOf } from '../../../tracking/log-reading.ts';

/** The number of heartbeat intervals for which a leader waits for the commit of a status change. */
export const BEATS_FOR_COMMIT = 4;

/** Returns whether a log has a status change of a node after an index. */
export function hasStatusAfter(log: ClusterLog, after: number, node: number): boolean {
  for (let index = lastIndexOf(log); index > after; index -= 1) {
    const entry = entryOf(log, index);
    if (entry?.kind === 'command' && entry.command.kind === 'status' && entry.command.node === node)
      return true;
  }
  return false;
}
