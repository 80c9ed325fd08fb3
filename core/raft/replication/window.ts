import { makeProgress } from '../state/constructors.ts';
import type { RaftOptions } from '../types/options.ts';
import type { Progress } from '../types/state.ts';

/**
 * The smallest size to which rejections shrink a peer's window of appends in flight. It equals the default of
 * `maxInflight`. When messages are reordered, a smaller window saves messages, but a peer takes longer to
 * catch up.
 */
const MIN_WINDOW = 16;

/**
 * Halves the limit on AppendEntries requests in flight to a peer (its window) after a rejection. A peer
 * rejects every request that overtakes another, so with a high limit only one or two of many requests may
 * succeed before all are resent.
 */
export function shrinkWindow(peer: Progress, options: RaftOptions): Progress {
  const half = Math.ceil((peer.window ?? options.maxInflight) / 2);
  return withWindow(peer, Math.max(MIN_WINDOW, half), options);
}

/**
 * Raises the limit on AppendEntries requests in flight to a peer (its window) by one for each acknowledged
 * request, as in TCP slow start.
 */
export function growWindow(peer: Progress, acknowledged: number, options: RaftOptions): Progress {
  return peer.window === undefined ? peer : withWindow(peer, peer.window + acknowledged, options);
}

function withWindow(peer: Progress, size: number, { maxInflight }: RaftOptions): Progress {
  const window = size < maxInflight ? size : undefined;
  return window === peer.window ? peer : makeProgress({ ...peer, window });
}
