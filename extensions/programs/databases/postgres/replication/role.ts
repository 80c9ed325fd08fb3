import type { Socket } from '../../../node/net/socket.ts';
import type { Server } from '../server.ts';

/** The hooks with which a server acts as the primary or a standby of its cluster. */
export interface ReplicationRole {
  accept?(client: Socket): void;
  /** Takes a standby's replay one step further. Returns false if it is complete, or remains blocked. */
  advanceReplay?(server: Server): Promise<boolean>;
  /** Returns the server's time at which a blocked replay needs a task, or null if it needs none. */
  nextDue?(): number | null;
  afterRound?(server: Server): Promise<void>;
  /**
   * Decides when a response is sent, preserving the order of the calls. Without this hook, responses are sent
   * at once.
   */
  respond?(send: () => void): void;
}
