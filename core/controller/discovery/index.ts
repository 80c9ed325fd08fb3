export { addressText, parseAddress } from './address.ts';
export type {
  Contact,
  DiscoveryMessage,
  Hint,
  DiscoveryContext,
  DiscoveryNote,
  DiscoveryOutbox,
  DiscoverySettings,
} from './discovery-port.ts';
export {
  onDiscoveryTimer,
  onDiscoveryMessage,
  restartSearch,
  stopSearching,
  startDiscovery,
} from './discovery.ts';
export { blankContacts, contactsOf } from './discovery-state.ts';
export type { DiscoveryState } from './discovery-state.ts';
