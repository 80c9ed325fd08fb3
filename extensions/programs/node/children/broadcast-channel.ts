import { inspect } from 'node:util';
import type { InspectOptions } from 'node:util';
import { BroadcastChannel as RealChannel } from 'node:worker_threads';
import { notify } from '../../os/processes/notify.ts';
import { program } from '../../runtime/current.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import { withCode } from '../internal/argument-errors.ts';
import { cloneMessage } from './message-copies.ts';
import type { Message } from './message-copies.ts';
import type { ChildProcesses } from '../../os/processes/child-processes.ts';

/** Delay of a timer that only keeps the program alive: longer than any run. */
const FOR_EVER = 1e13;

const missingArgument = (name: string): Error =>
  withCode(new TypeError(`The "${name}" argument must be specified`), 'ERR_MISSING_ARGS');

/**
 * Returns `channel` after validating it as the receiver of a method. @throws if it is not a
 * `BroadcastChannel`
 */
function expectChannel(channel: BroadcastChannel): BroadcastChannel {
  if (channel instanceof BroadcastChannel) return channel;
  throw withCode(new TypeError('Value of "this" must be of type BroadcastChannel'), 'ERR_INVALID_THIS');
}

/** The channels that the threads of a node's program share, by name. */
const channelsByName = new WeakMap<ChildProcesses, Map<string, Set<BroadcastChannel>>>();

/** Simulates `BroadcastChannel`, which delivers messages to the threads of one machine. */
export class BroadcastChannel extends EventTarget {
  readonly #name: string;
  readonly #owner = program();
  readonly #channels: Set<BroadcastChannel>;
  readonly #queue: Message[] = [];
  #keepAliveTimer: Timer | null = null;

  constructor(...given: unknown[]) {
    if (given.length === 0) throw missingArgument('name');
    super();
    this.#name = `${given[0] as string}`;
    const { childProcesses } = this.#owner;
    const broadcasts = channelsByName.get(childProcesses) ?? new Map<string, Set<BroadcastChannel>>();
    channelsByName.set(childProcesses, broadcasts);
    this.#channels = broadcasts.get(this.#name) ?? new Set();
    broadcasts.set(this.#name, this.#channels);
    this.#channels.add(this);
    this.ref();
  }

  get name(): string {
    return expectChannel(this).#name;
  }

  postMessage(...given: unknown[]): void {
    const channels = expectChannel(this).#channels;
    if (given.length === 0) throw missingArgument('message');
    if (!channels.has(this)) throw new DOMException('BroadcastChannel is closed.', 'InvalidStateError');
    const others = [...channels].filter((each) => each !== this);
    // An uncloneable message throws even without a receiver.
    if (others.length === 0) cloneMessage(given[0], [], this.#owner);
    for (const each of others) each.#receive(cloneMessage(given[0], [], each.#owner));
  }

  /** Dequeues the next message, if any. */
  take(): { readonly message: unknown } | undefined {
    const next = this.#queue.shift();
    return next && { message: next.data };
  }

  close(): void {
    expectChannel(this).#channels.delete(this);
    this.unref();
  }

  ref(): this {
    if (!expectChannel(this).#channels.has(this)) return this;
    this.#keepAliveTimer ??= this.#owner.kernel.after(FOR_EVER, () => undefined, {
      hasRef: () => true,
      resource: 'MessagePort',
    });
    return this;
  }

  unref(): this {
    const waiting = expectChannel(this).#keepAliveTimer;
    if (waiting !== null) waiting.callback = null;
    this.#keepAliveTimer = null;
    return this;
  }

  [inspect.custom](depth: number, options: InspectOptions): string {
    const active = expectChannel(this).#channels.has(this);
    if (depth < 0) return 'BroadcastChannel';
    const left = options.depth === null || options.depth === undefined ? null : options.depth - 1;
    return `BroadcastChannel ${inspect({ name: this.#name, active }, { ...options, depth: left })}`;
  }

  #receive(message: Message): void {
    this.#queue.push(message);
    notify(this.#owner, () => {
      const next = this.take();
      if (next !== undefined && this.#channels.has(this))
        this.dispatchEvent(new MessageEvent('message', { data: next.message }));
    });
  }

  static {
    for (const name of ['onmessage', 'onmessageerror', Symbol.toStringTag]) {
      const own = Object.getOwnPropertyDescriptor(RealChannel.prototype, name);
      if (own !== undefined) Object.defineProperty(this.prototype, name, own);
    }
  }
}
