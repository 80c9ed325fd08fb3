import type { AdjustedSetting } from '../../sim/index.ts';

/** What a user must do about adjusted settings. */
export const ADJUSTED_ADVICE = 'a real configuration file needs the same change';

/** Formats a setting that the runs have adjusted: `leaderLeaseTimeout=1s`. */
export function formatAdjusted({ key, value }: AdjustedSetting): string {
  return value === null ? `${key} (by seed)` : `${key}=${value}`;
}

/** Returns the note that names the adjusted settings before a run or a campaign, if there are any. */
export function adjustedNotes(adjusted: readonly AdjustedSetting[] = []): readonly string[] {
  return adjusted.length === 0
    ? []
    : [`adjusted ${adjusted.map(formatAdjusted).join(', ')}: ${ADJUSTED_ADVICE}`];
}
