import type { Disk, Input, Micros, NodeIndex, Outbox, Process, ProcessTypes } from '../../../sim/index.ts';
import { haltReason } from '../storage/state-file-error.ts';
import { Timers } from './timers.ts';

/** The clock, disk and network on which a {@link ProcessRuntime} runs its process. */
export interface ProcessHost<T extends ProcessTypes> {
  readonly clock: () => Micros;
  /** Saves the process's persistent state, and resolves when it is durable. */
  save(image: T['Durable']): Promise<void>;
  /** Sends a message to another node. The message may be lost. */
  send(to: NodeIndex, message: T['Message']): void;
  note(observation: T['Note']): void;
  /** Returns whether a timer that is due must fire later instead. By default, none must. */
  delays?(timer: number): boolean;
  /** Called when the process has halted permanently, because continuing would be unsafe. */
  halted(reason: string): void;
}

/**
 * The maximum number of inputs queued during a slow save. Further messages are dropped, as the network might
 * drop them.
 */
const MAX_WAITING = 10_000;

/** The number of queued inputs from which clients are refused. The rest of the queue is left to peers. */
const MAX_WAITING_FOR_CLIENTS = MAX_WAITING / 2;

/** The range of times after which a delayed timer is due again, in microseconds. */
const DELAY = [50_000, 250_000] as const;

/** An effect of a step: a persistent state to save, or an action that completes immediately. */
type Effect<T extends ProcessTypes> = { readonly image: T['Durable'] } | (() => void);

/** An input that is queued for the process. */
interface QueuedInput<T extends ProcessTypes> {
  readonly input: Input<T>;
  /**
   * For the firing of a timer, how many times that timer had been set or cleared when it was armed. If the
   * count has changed since, the firing is stale and is ignored.
   */
  readonly generation: number;
  /** Whether the input is a request that is needed only while its caller waits for the response. */
  readonly hasCaller: boolean;
}

/**
 * Runs the same process as the simulator on a real clock, network and disk. It performs a step's effects in
 * order. Effects that follow a save are released once that save is durable, and the process takes no input
 * until then.
 *
 * The inputs that arrive in the meantime are handled as one batch, with a single save of the last state
 * (group commit). No effect after the batch's first save is released before that state is durable. To other
 * nodes, this looks like an instant disk and a slow network.
 */
export class ProcessRuntime<T extends ProcessTypes> {
  private readonly process: Process<T>;
  private readonly host: ProcessHost<T>;
  private readonly timers: Timers;
  /**
   * For each timer, the number of times that steps have set or cleared it. A queued timer input is stale if
   * this number has changed.
   */
  private readonly generations: number[];
  /** For each timer, its generation when the real timer was last set. */
  private readonly armed: number[];
  private waiting: QueuedInput<T>[] = [];
  private readonly responseHandlers = new Map<number, (response: T['Response']) => void>();
  /**
   * The effects that steps have recorded and `perform` has not taken yet. `save` holds the postponed ones.
   */
  private effects: Effect<T>[] = [];
  /** The state after the last step. While `busy`, it may not be durable yet. */
  private current: T['State'] | undefined;
  /**
   * Whether inputs must be queued, because the process has not started, or steps or their save are in
   * progress.
   */
  private busy = true;
  /**
   * Whether a step halted or threw, so that no further step may run. The halt is itself an effect, so the
   * earlier effects are still performed before it sets `stopped`.
   */
  private halting = false;
  private stopped = false;
  private requests = 0;
  private readonly observers = new Set<(state: T['State'] | null) => void>();

  constructor(process: Process<T>, host: ProcessHost<T>) {
    this.process = process;
    this.host = host;
    this.generations = process.timers.map(() => 0);
    this.armed = process.timers.map(() => 0);
    this.timers = new Timers(host.clock, (timer) => {
      if (host.delays?.(timer) === true) this.timers.set(timer, ...DELAY);
      else this.take({ kind: 'timer', timer });
    });
  }

  /** The process's state after its last step, or undefined before it has started. */
  get state(): T['State'] | undefined {
    return this.current;
  }

  /** Whether the process has handled every input, and completed all resulting saves. */
  get isIdle(): boolean {
    return !this.busy;
  }

  /** Whether the process is waiting for a save, and will continue after it. */
  get isSaving(): boolean {
    return this.busy && this.current !== undefined && !this.halting && !this.stopped;
  }

  /** Whether so many inputs are queued that the host must refuse further requests of clients. */
  get isFull(): boolean {
    return this.waiting.length >= MAX_WAITING_FOR_CLIENTS;
  }

  /**
   * Calls `observer` with the state whenever all of it is durable, and with null when the process has
   * stopped. The first call is asynchronous. Returns a function that unsubscribes.
   */
  observe(observer: (state: T['State'] | null) => void): () => void {
    this.observers.add(observer);
    queueMicrotask(() => {
      if (!this.observers.has(observer)) return;
      if (this.stopped) observer(null);
      else if (!this.busy) observer(this.current);
    });
    return () => this.observers.delete(observer);
  }

  /**
   * Resolves with the first durable state that satisfies a condition, or with null if there is none within
   * `timeout` milliseconds.
   */
  when(holds: (state: T['State']) => boolean, timeout: number): Promise<T['State'] | null> {
    return new Promise((resolve) => {
      const end = (state: T['State'] | null): void => {
        clearTimeout(late);
        unobserve();
        resolve(state);
      };
      const late = setTimeout(end, timeout, null);
      const unobserve = this.observe((state) => {
        if (state === null || holds(state)) end(state);
      });
    });
  }

  /** Starts the process. `incarnation` must be a positive number that no other start uses. */
  start(self: NodeIndex, disk: Disk<T>, incarnation: number): void {
    this.step((now, out) => this.process.start(self, disk, incarnation, now, out));
    this.drain();
  }

  receive(from: NodeIndex, message: T['Message']): void {
    if (this.waiting.length >= MAX_WAITING) return;
    this.take({ kind: 'receive', from, message });
  }

  /** Submits a request to the process, which may never respond. Returns the request's id. */
  request(body: T['Request'], onResponse: (response: T['Response']) => void): number {
    this.requests += 1;
    const id = this.requests;
    this.responseHandlers.set(id, onResponse);
    this.take({ kind: 'request', id, body });
    return id;
  }

  /** Lets the timers that are due come before the next input. After a stall, Node may otherwise deliver that first. */
  fireDueTimers(): void {
    this.timers.fireDue();
  }

  /** Submits a request whose response nobody needs. */
  submit(body: T['Request']): void {
    this.requests += 1;
    this.take({ kind: 'request', id: this.requests, body });
  }

  /** Stops waiting for the response to a request. If the request is still queued, the process never gets it. */
  forget(request: number): void {
    this.responseHandlers.delete(request);
  }

  /**
   * Stops the process, so that it takes no further input and performs no further effect. A save in progress
   * still completes.
   */
  stop(): void {
    this.stopped = true;
    this.timers.clearAll();
    this.waiting = [];
    this.effects = [];
    this.responseHandlers.clear();
    for (const observer of this.observers) observer(null);
    this.observers.clear();
  }

  /** Stops the process because continuing would be unsafe, and reports the reason to the host. */
  halt(reason: string): void {
    if (this.stopped) return;
    this.stop();
    this.host.halted(reason);
  }

  private take(input: Input<T>): void {
    if (this.stopped) return;
    const generation = input.kind === 'timer' ? (this.armed[input.timer] ?? 0) : 0;
    const hasCaller = input.kind === 'request' && this.responseHandlers.has(input.id);
    this.waiting.push({ input, generation, hasCaller });
    if (!this.busy) this.drain();
  }

  /**
   * Alternates between performing effects and handling queued inputs, until nothing is left or a save is in
   * progress.
   */
  private drain(): void {
    this.busy = true;
    while (this.perform()) {
      for (const observer of this.observers) observer(this.current);
      if (this.waiting.length === 0) {
        this.busy = false;
        return;
      }
      this.takeWaiting();
    }
  }

  private takeWaiting(): void {
    const inputs = this.waiting;
    this.waiting = [];
    for (const { input, generation, hasCaller } of inputs) {
      if (this.halting) return;
      if (input.kind === 'timer' && this.generations[input.timer] !== generation) continue;
      if (input.kind === 'request' && hasCaller && !this.responseHandlers.has(input.id)) continue;
      this.step((now, out) => this.process.step(this.current, input, now, out));
    }
  }

  /**
   * Performs the pending effects of steps (sends, responses, timers) in order, until one of them is a save.
   * The remaining effects are then postponed until that save, merged with any later ones, is durable. Returns
   * whether all effects have been performed.
   */
  private perform(): boolean {
    const effects = this.effects;
    this.effects = [];
    for (const [position, effect] of effects.entries()) {
      if (typeof effect !== 'function') {
        this.save(effects.slice(position));
        return false;
      }
      effect();
      if (this.stopped) return false;
    }
    return true;
  }

  /**
   * Writes only the last of the persistent states that `effects` ask to save. Once it is durable, performs
   * the effects that are not saves, in order.
   */
  private save(effects: readonly Effect<T>[]): void {
    const others: Effect<T>[] = [];
    let last: { readonly image: T['Durable'] } | undefined;
    for (const effect of effects) {
      if (typeof effect === 'function') others.push(effect);
      else last = effect;
    }
    this.host.save(last?.image).then(
      () => {
        if (this.stopped) return;
        this.effects = others;
        this.drain();
      },
      (error: unknown) => {
        // There is no retry: after a failed sync it is unknown what is durable, and a second attempt could
        // not reveal it.
        this.halt(`the state could not be saved: ${haltReason(error)}`);
      },
    );
  }

  private step(handle: (now: Micros, out: Outbox<T>) => T['State']): void {
    const before = this.effects.length;
    try {
      this.current = handle(this.host.clock(), this.outbox);
    } catch (error) {
      // The effects of a step that throws are discarded.
      this.effects.length = before;
      this.outbox.halt(error instanceof Error && error.stack !== undefined ? error.stack : haltReason(error));
    }
  }

  private readonly outbox: Outbox<T> = {
    send: (to, message) => {
      this.effects.push(() => {
        this.host.send(to, message);
      });
    },
    save: (image) => {
      this.effects.push({ image });
    },
    setTimer: (timer, min, max) => {
      const generation = this.nextGeneration(timer);
      this.effects.push(() => {
        this.armed[timer] = generation;
        this.timers.set(timer, min, max);
      });
    },
    clearTimer: (timer) => {
      this.nextGeneration(timer);
      this.effects.push(() => {
        this.timers.clear(timer);
      });
    },
    respond: (request, body) => {
      this.effects.push(() => {
        const onResponse = this.responseHandlers.get(request);
        this.responseHandlers.delete(request);
        onResponse?.(body);
      });
    },
    note: (observation) => {
      this.effects.push(() => {
        this.host.note(observation);
      });
    },
    halt: (reason) => {
      this.halting = true;
      this.effects.push(() => {
        this.halt(reason);
      });
    },
  };

  /**
   * Increments and returns a timer's generation when a step sets or clears it, which invalidates any earlier
   * firing.
   */
  private nextGeneration(timer: number): number {
    const generation = (this.generations[timer] ?? 0) + 1;
    this.generations[timer] = generation;
    return generation;
  }
}
