import { calmerProfiles as calmer } from '../../sim/index.ts';
import type { WorldProfile } from '../../sim/index.ts';
import type { Simpler } from './shrunk-by.ts';

/** Yields more reliable variants of a profile's network, disks and clocks, for fast-check's shrinking. */
export function* calmerProfiles(profile: WorldProfile): Generator<Simpler<WorldProfile>> {
  for (const value of calmer(profile)) yield { value };
}
