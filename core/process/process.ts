/**
 * A node id: a small non-negative integer, so that per-peer data fits in arrays. Names are used only for input and
 * output.
 */
export type NodeId = number;

/** Time and durations: an integer number of microseconds. */
export type Micros = number;

/** Input event of a process. */
export type Input<Message, Request> =
  | { readonly kind: 'receive'; readonly from: NodeId; readonly message: Message }
  | { readonly kind: 'timer'; readonly timer: number }
  | { readonly kind: 'request'; readonly id: number; readonly body: Request };

/** The disk at startup: saved state, `blank` (empty) or corrupt. */
export type Disk<Durable> =
  | { readonly kind: 'durable'; readonly durable: Durable }
  | { readonly kind: 'blank' }
  | { readonly kind: 'corrupt' };

/**
 * The effects of a step, in order: those after a `save` happen only once it is durable, and never if the node crashes
 * first. The process receives no input until then.
 */
export interface Outbox<Message, Durable, Response, Note> {
  send(to: NodeId, message: Message): void;
  /** Replaces the persistent state, whole and atomically. */
  save(durable: Durable): void;
  /** Fires once, after a delay in `[min, max]` of local time that the host picks at random. */
  setTimer(timer: number, min: Micros, max: Micros): void;
  clearTimer(timer: number): void;
  respond(request: number, body: Response): void;
  note(observation: Note): void;
  /** Stops this node, because continuing would be unsafe. */
  halt(reason: string): void;
}
