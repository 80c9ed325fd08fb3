import type { Transport } from '../os/tcp/connection.ts';
import type { Segment } from '../os/tcp/segment.ts';
import type { RunningProgram } from './running-program.ts';

/** Observes and intercepts what the programs of one world do. Only the worlds of `check` have one. */
export interface Tap {
  /** Returns the callback to store for a timer that is being set. */
  timerSet(callback: () => void): () => void;
  sent(segment: Segment): void;
  received(segment: Segment): void;
  /** Returns the transport that a server uses for an accepted connection, or for the TLS layer above it. */
  accepted(server: RunningProgram, transport: Transport): Transport;
}

/** By the list of a world's nodes. */
export const taps = new WeakMap<readonly string[], Tap>();
