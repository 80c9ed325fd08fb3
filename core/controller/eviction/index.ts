export { evictionDue, NO_EVICTIONS } from './eviction.ts';
export type {
  EvictionContext,
  EvictionMember,
  EvictionOutbox,
  EvictionSettings,
  EvictionState,
} from './eviction.ts';
export { recordNewMembers, lastContactTime, recordContact } from './contact-tracking.ts';
export { CONTACT_RESOLUTION } from './last-contact.ts';
export type { LastContact } from './last-contact.ts';
