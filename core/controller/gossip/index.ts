export { onGossipTimer, onGossipMessage, startGossip } from './gossip.ts';
export type {
  GossipMessage,
  GossipSettings,
  GossipContext,
  GossipNote,
  GossipOutbox,
  GossipState,
  SwimState,
} from './gossip-state.ts';
export { GOSSIP_DEFAULTS, gossipContacts } from './gossip-state.ts';
export { onIntroduction } from './gossip-updates.ts';
