/**
 * A node id: a small non-negative integer, so that per-peer data fits in arrays. Names are used only for input and
 * output.
 */
export type NodeId = number;

/** A time or a duration, as an integer number of microseconds. */
export type Micros = number;

/** An input event of a process: a received message, an expired timer, or a client's request. */
export type Input<Message, Request> =
  | { readonly kind: 'receive'; readonly from: NodeId; readonly message: Message }
  | { readonly kind: 'timer'; readonly timer: number }
  | { readonly kind: 'request'; readonly id: number; readonly body: Request };

/**
 * The contents of a node's disk at startup: the state that was last saved, nothing (`blank`), or corrupt
 * data.
 */
export type Disk<Durable> =
  | { readonly kind: 'durable'; readonly durable: Durable }
  | { readonly kind: 'blank' }
  | { readonly kind: 'corrupt' };

/**
 * The interface through which a step of a process emits its effects. Effects happen in the order of the
 * calls. Effects that follow a `save` happen only once the save is durable, and never if the node crashes
 * first. The process receives no input until then.
 */
export interface Outbox<Message, Durable, Response, Note> {
  send(to: NodeId, message: Message): void;
  /** Atomically replaces the node's whole persistent state. */
  save(durable: Durable): void;
  /**
   * Starts a one-shot timer. The host picks its delay at random from `[min, max]`, in the node's local time.
   */
  setTimer(timer: number, min: Micros, max: Micros): void;
  clearTimer(timer: number): void;
  respond(request: number, body: Response): void;
  note(observation: Note): void;
  /** Stops this node, because continuing would be unsafe. */
  halt(reason: string): void;
}
