import type { MissingHost } from '../os/tcp/missing-server.ts';
import type { Transport } from '../os/tcp/transport.ts';
import type { Segment } from '../os/tcp/segment.ts';
import type { RunningProgram } from './running-program.ts';

/**
 * Hooks that observe and intercept the timers and network traffic of one world's programs. Only the worlds of
 * `lockstep check` have them.
 */
export interface Tap {
  /** Environment variables for the user's programs, which take precedence over the system's. */
  readonly variables?: Readonly<Record<string, string>>;
  /** Called when one of those programs reads a variable. */
  variableRead?(name: string): void;
  /** Returns the callback to store for a timer that is being set. */
  timerSet(callback: () => void): () => void;
  sent(segment: Segment): void;
  received(segment: Segment): void;
  /** Called when a connection fails because no node has the host's name. */
  hostMissing?(missing: MissingHost): void;
  /** Returns the transport that a server uses for an accepted connection, or for the TLS layer above it. */
  accepted(server: RunningProgram, transport: Transport): Transport;
}

/** The tap of each world, keyed by the world's node list. */
export const taps = new WeakMap<readonly string[], Tap>();
