import type { Socket } from '../../../node/net/socket.ts';
import type { Server } from '../server.ts';

/** What a server does for its cluster. */
export interface Role {
  accept?(client: Socket): void;
  afterRound(server: Server): Promise<void>;
  /** Decides when a response leaves, in the order of the calls. Absent: at once. */
  respond?(send: () => void): void;
}
