/** Advice to operators where a controller must be uninitialized. No advice deletes data. */
export const KEEP_DATA =
  'Keep its data directory, which may be the only copy: to start the controller empty, stop it and rename the directory.';

/** Advice that comes first where a controller belongs to a cluster that may still be needed. */
export const LEAVE_OR_RECOVER =
  'If its cluster has no leader left, recover that (docs/recovery.md); otherwise remove the controller there first.';
