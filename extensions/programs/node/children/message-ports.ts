import { inspect } from 'node:util';
import { MessagePort as RealPort } from 'node:worker_threads';
import { notify } from '../../os/processes/notify.ts';
import { currentProgramOrNull, program } from '../../runtime/current.ts';
import { ProgramLocal } from '../../runtime/program-local.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import { withCode } from '../internal/argument-errors.ts';
import { captureContext } from '../timers/timers.ts';
import { cloneMessage, transferListOf, simulatedPorts } from './message-copies.ts';
import type { Message } from './message-copies.ts';

type Listener = (value: never) => void;

/** The base class of Node's ports: an `EventTarget` with the methods of an `EventEmitter`. */
interface NodeEventTarget extends EventTarget {
  on(name: string, listener: Listener): this;
  once(name: string, listener: Listener): this;
  off(name: string, listener: Listener): this;
  emit(name: string, value?: unknown): boolean;
  listenerCount(name: string): number;
}

const NodeEventTarget = Object.getPrototypeOf(RealPort) as new () => NodeEventTarget;

/** Delay of a timer that only keeps the program alive: longer than any run. */
const FOR_EVER = 1e13;
/**
 * The delay, in microseconds, of a message between two ports of the same thread. It arrives before the next
 * event loop iteration.
 */
const SAME_THREAD_MICROS = 1;

class MessagePortCloseEvent extends Event {
  constructor() {
    super('close');
  }
}

/** A marker that is queued after the last message when the other end of the channel has closed. */
const CLOSED = Symbol('closed');

/** The open ends that a program owns. */
const ownEnds = new ProgramLocal(() => new Set<ChannelEnd>());

/** Closes the channels of a thread that has exited, for their other ends. */
export function closePortsOf(thread: RunningProgram): void {
  for (const end of ownEnds.get(thread)) end.other?.push(CLOSED);
}

/** One end of a channel. Each thread to which it is transferred gets a new port object for it. */
class ChannelEnd {
  /** The one port object that is open for this end; null after `close`. */
  port: MessagePort | null = null;
  /** The program in whose steps messages are delivered. `MessagePort.moveTo` changes it. */
  owner = program();
  /** Null once this end has closed. The other end notices that when `CLOSED` is first in its queue. */
  other: ChannelEnd | null = null;
  readonly queue: (Message | typeof CLOSED)[] = [];
  isStarted = false;
  private readonly inOwnContext = captureContext('MESSAGEPORT');
  /** A timer of `owner` that never fires; null while the port is not referenced. */
  keepAliveTimer: Timer | null = null;

  /** Dequeues the next message, if any. */
  take(): Message | undefined {
    const [next] = this.queue;
    if (next === undefined || next === CLOSED) return undefined;
    this.queue.shift();
    return next;
  }

  push(message: Message | typeof CLOSED): void {
    this.queue.push(message);
    this.deliver();
  }

  /**
   * Schedules the delivery of one message in a step of the owner. If the port is not started by then, the
   * message stays queued, so `MessagePort.start` calls this again for each.
   */
  deliver(): void {
    // The sender may have just exited, which closes its ports.
    const isSameThread = this.owner === currentProgramOrNull();
    notify(this.owner, () => this.next(), isSameThread ? SAME_THREAD_MICROS : undefined);
  }

  /** Closes this end. The program stays alive until it has received the `close` event. */
  close(): void {
    const { port, owner } = this;
    this.port = null;
    this.other = null;
    ownEnds.get(owner).delete(this);
    this.unref();
    const last = owner.kernel.after(FOR_EVER, () => undefined, {
      hasRef: () => true,
      resource: 'MessagePort',
    });
    notify(owner, () => {
      last.callback = null;
      port?.dispatchEvent(new MessagePortCloseEvent());
    });
  }

  ref(): void {
    this.keepAliveTimer ??= this.owner.kernel.after(FOR_EVER, () => undefined, {
      hasRef: () => true,
      resource: 'MessagePort',
    });
  }

  unref(): void {
    if (this.keepAliveTimer !== null) this.keepAliveTimer.callback = null;
    this.keepAliveTimer = null;
  }

  private next(): void {
    const { port, queue } = this;
    if (port === null) return;
    if (queue[0] === CLOSED) this.close();
    else if (this.isStarted) {
      const message = this.take();
      if (message !== undefined) this.inOwnContext(() => port.receive(message));
    }
    if (queue[0] === CLOSED) this.deliver();
  }
}

/** Symbols of `EventTarget`'s internal hooks: listener added, listener removed, create event. */
const [ADDED, REMOVED, CREATE] = ['kNewListener', 'kRemoveListener', 'kCreateEvent'].map((name) =>
  Object.getOwnPropertySymbols(EventTarget.prototype).find(({ description }) => description === name),
) as [symbol, symbol, symbol];

type Hook = (this: MessagePort, size: number, name: string, ...more: unknown[]) => void;

/**
 * Wraps one of a port's internal `EventTarget` hooks, `method`, so that `action` is called with the new
 * listener count whenever a `message` listener is added or removed.
 */
function hook(port: MessagePort, method: symbol, action: (size: number) => void): void {
  const own = Reflect.get(port, method) as Hook;
  const hooked: Hook = function (size, name, ...more) {
    if (name === 'message') action(size);
    Reflect.apply(own, this, [size, name, ...more]);
  };
  Reflect.set(port, method, hooked);
}

/** Simulates `MessagePort`: one end of a channel between two threads, or within one thread. */
export class MessagePort extends NodeEventTarget {
  /** Null after `detachAndRecreate`. A closed port keeps its end, so use `isOpen`. */
  #end: ChannelEnd | null;
  /** The ports transferred with the message that is being dispatched. */
  #received: readonly MessagePort[] = [];

  constructor(end?: unknown) {
    if (!(end instanceof ChannelEnd))
      throw withCode(new TypeError('Constructor cannot be called'), 'ERR_CONSTRUCT_CALL_INVALID');
    super();
    simulatedPorts.add(this);
    this.#end = end;
    end.port = this;
    // Node's ports have these listeners too, which `eventNames()` shows.
    for (const name of ['newListener', 'removeListener']) this.on(name, () => undefined);
    hook(this, ADDED, (size) => {
      if (size !== 1) return;
      this.ref();
      this.start();
    });
    hook(this, REMOVED, (size) => {
      if (size > 0) return;
      this.unref();
      if (this.#end !== null) this.#end.isStarted = false;
    });
  }

  /** Creates two connected ports. */
  static pair(): [MessagePort, MessagePort] {
    const [one, two] = [new ChannelEnd(), new ChannelEnd()];
    one.other = two;
    two.other = one;
    ownEnds.get().add(one).add(two);
    return [new MessagePort(one), new MessagePort(two)];
  }

  get isOpen(): boolean {
    return this.#end?.port === this;
  }

  postMessage(...given: unknown[]): true | undefined {
    const [value, transfer] = given;
    if (given.length === 0)
      throw withCode(new TypeError('Not enough arguments to MessagePort.postMessage'), 'ERR_MISSING_ARGS');
    const list = transferListOf(transfer);
    const other = this.isOpen ? this.#end?.other : null;
    if (!other) return undefined;
    const isLost = list.includes(other.port);
    const message = cloneMessage(value, list, other.owner, this);
    if (isLost) {
      program().process.emitWarning(
        'The target port was posted to itself, and the communication channel was lost',
      );
      for (const port of message.ports) port.close();
    } else other.push(message);
    return true;
  }

  start(): void {
    const end = this.#end;
    if (end === null || end.isStarted) return;
    end.isStarted = true;
    for (let count = end.queue.length; count > 0; count -= 1) end.deliver();
  }

  close(done?: () => void): void {
    if (typeof done === 'function') this.once('close', done);
    if (!this.isOpen) return;
    const { other } = this.#end as ChannelEnd;
    (this.#end as ChannelEnd).close();
    other?.push(CLOSED);
  }

  ref(): void {
    if (this.isOpen) this.#end?.ref();
  }

  unref(): void {
    if (this.isOpen) this.#end?.unref();
  }

  hasRef(): boolean {
    return this.isOpen && this.#end?.keepAliveTimer !== null;
  }

  /** Dequeues the next message, if any. */
  take(): { readonly message: unknown } | undefined {
    const next = this.isOpen ? this.#end?.take() : undefined;
    return next && { message: next.data };
  }

  /** Transfers the port to another thread. */
  moveTo(owner: RunningProgram): void {
    const end = this.#end as ChannelEnd;
    const wasReferenced = this.hasRef();
    end.unref();
    ownEnds.get(end.owner).delete(end);
    ownEnds.get(owner).add(end);
    end.owner = owner;
    if (wasReferenced) end.ref();
  }

  /** Detaches this port, and returns a new one for its end of the channel. */
  detachAndRecreate(): MessagePort {
    const end = this.#end as ChannelEnd;
    end.unref();
    end.isStarted = false;
    this.#end = null;
    return new MessagePort(end);
  }

  /** Dispatches a received message. */
  receive({ data, ports }: Message): void {
    this.#received = ports;
    this.emit('message', data);
    this.#received = [];
  }

  [inspect.custom](): object {
    const state = this.isOpen ? { active: true, refed: this.hasRef() } : { active: false };
    return Object.assign(
      Object.create(MessagePort.prototype, { [inspect.custom]: {} }) as object,
      state,
      this,
    );
  }

  static {
    const createEvent = Reflect.get(EventTarget.prototype, CREATE) as (data: unknown, name: string) => Event;
    Object.defineProperty(this.prototype, CREATE, {
      value(this: MessagePort, data: unknown, name: string) {
        if (name !== 'message' && name !== 'messageerror')
          return Reflect.apply(createEvent, this, [data, name]);
        const event = new MessageEvent(name, { data });
        // Node's `MessageEvent` constructor rejects simulated ports.
        return this.#received.length === 0
          ? event
          : Object.defineProperty(event, 'ports', { value: this.#received });
      },
    });
    for (const name of ['onmessage', 'onmessageerror', Symbol.toStringTag]) {
      const own = Object.getOwnPropertyDescriptor(RealPort.prototype, name);
      if (own !== undefined) Object.defineProperty(this.prototype, name, own);
    }
  }
}

/** Simulates `MessageChannel`: a pair of connected ports. */
export class MessageChannel {
  readonly port1: MessagePort;
  readonly port2: MessagePort;

  constructor() {
    [this.port1, this.port2] = MessagePort.pair();
  }
}
