/**
 * The advice given to operators when an operation needs an uninitialized controller. It never tells them to
 * delete data.
 */
export const KEEP_DATA =
  'Keep its data directory, which may be the only copy: to start the controller empty, stop it and rename the directory.';

/**
 * The advice that precedes {@link KEEP_DATA} when the controller belongs to a cluster that may still be
 * needed.
 */
export const LEAVE_OR_RECOVER =
  'If its cluster has no leader left, recover that (docs/real-machines/live.md); otherwise remove the controller there first.';
