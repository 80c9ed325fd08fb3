import type { Channel } from './messages/channel.ts';
import type { AgentSettings, HubApi, Identity } from './messages/messages.ts';
import type { Isolation } from './isolation.ts';
import type { OwnServers } from './own-servers.ts';
import type { PendingWork } from './pending-work.ts';

/** The state and the connections that all parts of an agent share. */
export interface Agent {
  readonly settings: AgentSettings;
  readonly identity: Identity;
  readonly hub: Channel<HubApi>;
  readonly isolation: Isolation;
  readonly servers: OwnServers;
  readonly work: PendingWork;
}

/** The header by which a request passes its context on to another server of the tests. */
export const CONTEXT_HEADER = 'x-lockstep-context';
