export { gossipDue, onGossipMessage, startGossip } from './gossip.ts';
export type {
  GossipMessage,
  GossipSettings,
  GossipContext,
  GossipNote,
  GossipOutbox,
  GossipState,
  Standing,
} from './gossip-state.ts';
export { GOSSIP_DEFAULTS, gossipContacts } from './gossip-state.ts';
export { onIntroduction } from './gossip-updates.ts';
