import { makeProgress } from './constructors.ts';
import type { RaftOptions } from './options.ts';
import type { Progress } from './state.ts';

/**
 * No refusal narrows a window below this, the default of `maxInflight`. Where messages overtake each other, a narrower one
 * saves messages, but a peer takes longer to catch up.
 */
const NARROWEST = 16;

/**
 * The peer after it has refused an append of the pipeline: with half the window. A peer refuses all that overtakes another
 * append, so a wide pipeline may bring only one or two entries before it is sent again as a whole.
 */
export function narrowed(peer: Progress, options: RaftOptions): Progress {
  const half = Math.ceil((peer.window ?? options.maxInflight) / 2);
  return withWindow(peer, Math.max(NARROWEST, half), options);
}

/** The peer after it has acknowledged so many appends: each makes room for one more, as in TCP's slow start. */
export function widened(peer: Progress, answered: number, options: RaftOptions): Progress {
  return peer.window === undefined ? peer : withWindow(peer, peer.window + answered, options);
}

function withWindow(peer: Progress, size: number, { maxInflight }: RaftOptions): Progress {
  const window = size < maxInflight ? size : undefined;
  return window === peer.window ? peer : makeProgress({ ...peer, window });
}
