export { evictionDue, NO_EVICTIONS } from './eviction.ts';
export type {
  EvictionContext,
  EvictionMember,
  EvictionOutbox,
  EvictionSettings,
  EvictionState,
} from './eviction.ts';
export { introduced, lastHeard, sighted } from './sighting.ts';
export { SIGHTING_GRAIN } from './last-contact.ts';
export type { Sighting } from './last-contact.ts';
