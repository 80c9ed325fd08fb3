import type { Disk, Input, Micros, NodeIndex, Outbox, Process, ProcessTypes } from '../../sim/index.ts';
import { Timers } from './timers.ts';

/** What a process runs on. */
export interface ProcessHost<T extends ProcessTypes> {
  readonly clock: () => Micros;
  /** Resolves when the image is durable. */
  save(image: T['Durable']): Promise<void>;
  /** Messages may be lost. */
  send(to: NodeIndex, message: T['Message']): void;
  note(observation: T['Note']): void;
  /** The process has stopped for good, because going on would be unsafe. */
  halted(reason: string): void;
}

/** While a save takes long, messages beyond these are lost, as a network may lose them. */
const MAX_WAITING = 10_000;

/** What a step wants done: an image to be saved, or anything that takes no time. */
type Effect<T extends ProcessTypes> = { readonly image: T['Durable'] } | (() => void);

/** An input that waits for the process. */
interface Waiting<T extends ProcessTypes> {
  readonly input: Input<T>;
  /** Of a timer: how often it had been armed or cleared by the step that armed it. */
  readonly generation: number;
}

/**
 * Runs the process that the simulator runs on a real clock, network and disk. It performs the effects of a step in their
 * order: what follows a save leaves once that save is durable, and the process takes no input until then.
 *
 * All inputs that have arrived meanwhile are taken together, with one save for all: the last image. Nothing that follows
 * the first save of their steps leaves before that is durable. So to others it looks as if those steps had had a disk
 * that takes no time, and a slow network.
 */
export class ProcessRuntime<T extends ProcessTypes> {
  private readonly process: Process<T>;
  private readonly host: ProcessHost<T>;
  private readonly timers: Timers;
  /** By timer: how often steps have armed or cleared it. One that has fired and waits is out of date if that has changed. */
  private readonly generations: number[];
  /** By timer: the same when it was armed. */
  private readonly armed: number[];
  private waiting: Waiting<T>[] = [];
  private readonly answers = new Map<number, (response: T['Response']) => void>();
  private effects: Effect<T>[] = [];
  private current: T['State'] | undefined;
  /** It has not been started, or steps are under way, or their save. */
  private busy = true;
  /** The last step wants to halt, or has thrown: there is no other one. */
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
      this.take({ kind: 'timer', timer });
    });
  }

  /** The state after the last step; undefined before the start. */
  get state(): T['State'] | undefined {
    return this.current;
  }

  /** Whether it has taken every input, and saved all that followed. */
  get isIdle(): boolean {
    return !this.busy;
  }

  /**
   * Shows `observer` the state whenever all of it is durable, and null when the process has stopped, until the function returned
   * is called. The first call comes after this one has returned.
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

  /** The first durable state that fulfils a condition; null if there is none within `timeout` milliseconds. */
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

  /** Powers the process on. `incarnation`: a positive number that no other start has. */
  start(self: NodeIndex, disk: Disk<T>, incarnation: number): void {
    this.step((now, out) => this.process.start(self, disk, incarnation, now, out));
    this.goOn();
  }

  receive(from: NodeIndex, message: T['Message']): void {
    if (this.waiting.length >= MAX_WAITING) return;
    this.take({ kind: 'receive', from, message });
  }

  /** Asks the process for something, which it may never answer. Returns the number of the request. */
  request(body: T['Request'], answered: (response: T['Response']) => void): number {
    this.requests += 1;
    this.answers.set(this.requests, answered);
    this.take({ kind: 'request', id: this.requests, body });
    return this.requests;
  }

  /** The answer to a request is not waited for any longer. */
  forget(request: number): void {
    this.answers.delete(request);
  }

  /** Takes no further input, and performs no further effect. A save that is under way ends. */
  stop(): void {
    this.stopped = true;
    this.timers.clearAll();
    this.waiting = [];
    this.effects = [];
    this.answers.clear();
    for (const observer of this.observers) observer(null);
    this.observers.clear();
  }

  /** Stops, because going on would be unsafe. */
  halt(reason: string): void {
    if (this.stopped) return;
    this.stop();
    this.host.halted(reason);
  }

  private take(input: Input<T>): void {
    if (this.stopped) return;
    const generation = input.kind === 'timer' ? (this.armed[input.timer] ?? 0) : 0;
    this.waiting.push({ input, generation });
    if (!this.busy) this.goOn();
  }

  /** Performs effects and takes what waits in turns, until nothing is left to do or a save is under way. */
  private goOn(): void {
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
    for (const { input, generation } of inputs) {
      if (this.halting) return;
      if (input.kind === 'timer' && this.generations[input.timer] !== generation) continue;
      this.step((now, out) => this.process.step(this.current, input, now, out));
    }
  }

  /** Performs the effects up to the first save, and the others once the last image is durable. Returns whether all are done. */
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

  /** Saves the last image of some effects, and then goes on with the others. */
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
        this.goOn();
      },
      (error: unknown) => {
        // Whether the image is durable is unknown, and stays so: a second attempt could not tell.
        this.halt(`the state could not be saved: ${textOf(error)}`);
      },
    );
  }

  private step(handle: (now: Micros, out: Outbox<T>) => T['State']): void {
    const before = this.effects.length;
    try {
      this.current = handle(this.host.clock(), this.outbox);
    } catch (error) {
      // Nothing that the step wanted done is done.
      this.effects.length = before;
      this.outbox.halt(error instanceof Error && error.stack !== undefined ? error.stack : textOf(error));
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
      const generation = this.rearmed(timer);
      this.effects.push(() => {
        this.armed[timer] = generation;
        this.timers.set(timer, min, max);
      });
    },
    clearTimer: (timer) => {
      this.rearmed(timer);
      this.effects.push(() => {
        this.timers.clear(timer);
      });
    },
    respond: (request, body) => {
      this.effects.push(() => {
        const answered = this.answers.get(request);
        this.answers.delete(request);
        answered?.(body);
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

  /** A step arms or clears a timer: if it has fired before, that does not count any more. */
  private rearmed(timer: number): number {
    const generation = (this.generations[timer] ?? 0) + 1;
    this.generations[timer] = generation;
    return generation;
  }
}

function textOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
