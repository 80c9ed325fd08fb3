import type { ControllerSettings } from './settings.ts';

/**
 * What a controller says about itself. Each heartbeat has these fields, and peers keep and list them unchanged. An earlier
 * version ignores a new field, and does not send it.
 */
export interface Advertisement {
  /** Whether it is configured as a preferred leader. */
  readonly preferred: boolean;
}

/** What is assumed of a peer that has not been heard, or whose version lacks a field. */
export const NOT_ADVERTISED: Advertisement = { preferred: false };

const FIELDS = Object.keys(NOT_ADVERTISED).sort() as readonly (keyof Advertisement)[];

/** Returns what a controller with these settings advertises. */
export function advertisementOf(settings: ControllerSettings): Advertisement {
  return { preferred: settings.preferredLeader };
}

/** Returns the advertisement in a heartbeat. That is the object `known` if they are equal. */
export function advertisedIn(heartbeat: Partial<Advertisement>, known: Advertisement): Advertisement {
  let advertised = known;
  for (const field of FIELDS) {
    const value = heartbeat[field] ?? NOT_ADVERTISED[field];
    if (value !== known[field]) advertised = { ...advertised, [field]: value };
  }
  return advertised;
}

/** Returns why a leader should hand over to a voter, as one word for the log, or null if it should not. No chain of reasons may form a cycle. */
export function reasonToHandOver(leader: Advertisement, voter: Advertisement): string | null {
  return voter.preferred && !leader.preferred ? 'preferred' : null;
}
