import type { Micros } from '../../primitives/clock/micros.ts';
import type {
  DiskCondition,
  DiskMoment,
  HostOutbox,
  HostServices,
  NodeVersion,
  PeerCondition,
  TracedAction,
} from '../../primitives/process/host-outbox.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { ArmedFault } from './simulated-node.ts';
import type { Fault, SessionPhase } from '../../primitives/plan/fault-plan.ts';
import { faultKey } from '../../faults/descriptor/fault-key.ts';
import type { WorldProfile } from '../spec/system.ts';
import { microsOfText } from '../../primitives/clock/duration.ts';
import type { Duration } from '../../primitives/clock/duration.ts';

/** The opcodes of effects. They are small integers, so that the switch that performs them is fast. */
export const SEND = 1;
export const SAVE = 2;
export const SET_TIMER = 3;
export const CLEAR_TIMER = 4;
export const RESPOND = 5;
export const NOTE = 6;
export const HALT = 7;
export const KEEP = 8;
export const LOCAL_ACTION = 9;
export const CHANGED = 10;
export const WAKE = 11;
/**
 * The opcode of the effect which reports that a database session has reached the phase, such as a commit, for
 * which a fault on the target node is waiting.
 */
export const PHASE = 12;
/** The opcode of a pause that begins within a step. Like a save, it holds back the effects after it. */
export const PAUSE = 13;

/** The body of a {@link PAUSE} effect. */
export interface PauseInStep {
  readonly fault: Extract<Fault, { readonly kind: 'pause' }>;
  /** The source line at which the program stands meanwhile. */
  readonly where: string;
}

/**
 * The values of the `target` operand of a {@link KEEP} effect (a write to the disk that does not block). They
 * mark the write as the start or the end of a save, which can trigger a fault.
 */
export const SAVE_BEGINS = 1;
export const SAVE_ENDS = 2;

type Body<T extends ProcessTypes> =
  | T['Message']
  | T['Durable']
  | T['Response']
  | T['Note']
  | TracedAction
  | PauseInStep
  | string
  | undefined;

/**
 * The effects of one step, in order. They are stored in parallel arrays that are reused, to avoid allocation.
 * Every index below `length` has an `op` and a `target`, and that of a timer effect also a `min` and a `max`.
 */
export class EffectList<T extends ProcessTypes> {
  length = 0;
  /** The number of `SAVE` and `PAUSE` effects in the list, for which the step's new state must wait. */
  waits = 0;
  readonly op: number[] = [];
  /** The operand of each effect: a receiver, a timer, a request id, or the start or end of a save. */
  readonly target: number[] = [];
  readonly min: Micros[] = [];
  readonly max: Micros[] = [];
  readonly body: Body<T>[] = [];

  add(op: number, target: number, body: Body<T>): void {
    const at = this.length;
    this.op[at] = op;
    this.target[at] = target;
    this.body[at] = body;
    this.length = at + 1;
  }

  addRange(op: number, target: number, min: Micros, max: Micros): void {
    const at = this.length;
    this.op[at] = op;
    this.target[at] = target;
    this.min[at] = min;
    this.max[at] = max;
    this.body[at] = undefined;
    this.length = at + 1;
  }

  /**
   * Adds a pause, and moves the messages and responses so far behind it. Otherwise other nodes could react to a step
   * whose state the monitors have not yet seen. The data of a paused machine can wait in its buffers.
   */
  addPause(pause: PauseInStep): void {
    this.add(PAUSE, 0, pause);
    this.waits += 1;
    const isOutput = (at: number): number => Number(this.op[at] === SEND || this.op[at] === RESPOND);
    const order = Array.from({ length: this.length }, (_, at) => at).sort(
      (a, b) => isOutput(a) - isOutput(b),
    );
    for (const column of [this.op, this.target, this.min, this.max, this.body] as unknown[][])
      Object.assign(
        column,
        order.map((at) => column[at]),
      );
  }

  /** Subtracts the time that has already elapsed from the delay of each timer from the index `start` on. */
  shortenTimers(start: number, elapsed: Micros): void {
    for (let at = start; at < this.length; at += 1) {
      if (this.op[at] !== SET_TIMER) continue;
      for (const delays of [this.min, this.max]) delays[at] = Math.max(0, (delays[at] ?? 0) - elapsed);
    }
  }

  /** Counts the disk events of the given kind in the step so far. */
  count(moment: DiskMoment): number {
    const kept = moment === 'save' ? SAVE_BEGINS : SAVE_ENDS;
    let count = 0;
    for (let at = 0; at < this.length; at += 1) {
      const op = this.op[at];
      if (moment === 'change' ? op === CHANGED : op === SAVE || (op === KEEP && this.target[at] === kept))
        count += 1;
    }
    return count;
  }

  clear(): void {
    this.length = 0;
    this.waits = 0;
  }
}

/** A pool of reusable effect lists. */
export class EffectListPool<T extends ProcessTypes> {
  private readonly spare: EffectList<T>[] = [];

  take(): EffectList<T> {
    return this.spare.pop() ?? new EffectList<T>();
  }

  release(list: EffectList<T>): void {
    list.clear();
    this.spare.push(list);
  }
}

/**
 * The outbox that records a process's effects in a list. An invalid effect throws an error into the process.
 *
 * All nodes of a world share one outbox. `World` connects its callbacks once, and `EventDispatcher.beginStep`
 * sets the fields of the stepping node before each step: `timers` for every process, and those from `disk` to
 * `node` only for programs.
 */
export class RecordingOutbox<T extends ProcessTypes> implements HostOutbox<T>, HostServices<T> {
  /**
   * The effects of the current step. `EffectExecutor` then clears the list, or replaces it if the node holds
   * it.
   */
  list: EffectList<T>;
  readonly nodes: readonly string[];
  /** The timer names of the process that is taking the step. */
  timers: readonly string[] = [];
  /** The condition of the stepping node's disk. It is updated only for programs. */
  disk: DiskCondition = { isFull: false, latency: [0, 0] };
  /**
   * The faults that are waiting for a trigger at the node that takes the step. The list is updated only for
   * programs.
   */
  armed: readonly ArmedFault[] = [];
  powerLosses = 0;
  version: NodeVersion | null = null;
  /** The number of the current event in the run. */
  event = 0;
  /** The node that takes the step. */
  node: NodeIndex = 0;
  /** Returns the condition of another node as seen from one node. Null if the outbox belongs to no world. */
  peers: ((node: NodeIndex, other: NodeIndex) => PeerCondition<T>) | null = null;
  statedRequests: readonly unknown[] = [];
  sparesMocks = false;
  /** The delays that processes have given as text. Parsing one takes longer than a step. */
  private readonly delays = new Map<string, Micros>();
  profile: Partial<WorldProfile> = {};
  followsFault = (): boolean => false;
  isRecovering = (): boolean => false;
  /** Returns the time until the recovery begins. */
  chaosLeft = (): Micros => Infinity;
  isDnsDown = (): boolean => false;
  /** Returns the faults that are waiting for a trigger, such as a save or a send, at the given node. */
  armedAt = (_node: NodeIndex): readonly ArmedFault[] => [];
  readonly isTraced: boolean;

  constructor(list: EffectList<T>, nodes: readonly string[], isTraced = false) {
    this.list = list;
    this.nodes = nodes;
    this.isTraced = isTraced;
  }

  send(to: NodeIndex, message: T['Message']): void {
    // A node is addressed by its index, but users often pass its name instead.
    if (!(to >= 0 && to < this.nodes.length)) {
      const known = this.nodes.map((name, position) => `${position} (${name})`).join(', ');
      throw new Error(`send: there is no node ${to}; available: ${known}`);
    }
    this.list.add(SEND, to, message);
  }

  save(durable: T['Durable']): void {
    this.list.waits += 1;
    this.list.add(SAVE, 0, durable);
  }

  keep(durable: T['Durable'], moment?: 'save' | 'saved'): void {
    this.list.add(KEEP, moment === undefined ? 0 : moment === 'save' ? SAVE_BEGINS : SAVE_ENDS, durable);
  }

  wake(node: NodeIndex): void {
    this.list.add(WAKE, node, undefined);
  }

  peer(node: NodeIndex): PeerCondition<T> {
    if (this.peers === null) throw new Error('peer: this outbox belongs to no world');
    return this.peers(this.node, node);
  }

  changed(): void {
    this.list.add(CHANGED, 0, undefined);
  }

  reach(
    phase: SessionPhase,
    client: NodeIndex,
    matches?: (pattern: string) => boolean,
  ): 'connection' | 'session' | null {
    let ended: 'connection' | 'session' | null = null;
    for (const node of client === this.node ? [client] : [this.node, client]) {
      // A session can be closed only once, so further faults wait for the next one.
      for (const armed of this.armedAt(node)) {
        if (ended !== null || armed.on !== phase || armed.left === 0) continue;
        const { when } = armed.fault;
        if (when?.on === 'send' && when.statement !== undefined && matches?.(when.statement) !== true)
          continue;
        armed.left -= 1;
        if (armed.left > 0) continue;
        this.list.add(PHASE, node, undefined);
        const key = faultKey(armed.fault);
        if (key !== 'kill') ended = key === 'terminate' ? 'session' : 'connection';
      }
    }
    return ended;
  }

  /**
   * Returns the armed crash that the step's latest disk event triggers, or null. `left` is counted down only
   * when the effects are performed, so it is compared with the number of such events in the step so far.
   */
  takeCrash(moment: DiskMoment, handled: readonly string[]): { readonly signal?: string } | null {
    for (const armed of this.armed) {
      const { fault, on, left } = armed;
      if (fault.kind !== 'crash' || on !== moment || left !== this.list.count(moment)) continue;
      if (fault.signal !== undefined && handled.includes(fault.signal)) continue;
      armed.isTaken = true;
      return fault;
    }
    return null;
  }

  /** A pause that would last into the recovery does not begin, because nothing could end it there. */
  takePause(where: () => string): Micros {
    let due: ArmedFault | undefined;
    /** The time for which the step has paused so far. */
    let paused = 0;
    for (const armed of this.armed) {
      if (armed.fault.kind !== 'pause') continue;
      if (armed.isTaken === true) paused += armed.fault.for;
      else if (armed.left > 1) armed.left -= 1;
      else if (due === undefined || armed.fault.for < (due.fault.for ?? 0)) due = armed;
    }
    if (due?.fault.kind !== 'pause' || paused + due.fault.for >= this.chaosLeft()) return 0;
    due.isTaken = true;
    this.list.addPause({ fault: due.fault, where: where() });
    return due.fault.for;
  }

  setTimer(timer: number | string, from: Micros | Duration, to: Micros | Duration): void {
    const at = this.timerAt(timer, 'setTimer');
    const min = typeof from === 'string' ? this.delayOf(from) : from;
    const max = typeof to === 'string' ? this.delayOf(to) : to;
    if (!(min >= 0 && min <= max && Number.isSafeInteger(min) && Number.isSafeInteger(max))) {
      throw new Error(`setTimer: [${min}, ${max}] is not a range of whole microseconds`);
    }
    this.list.addRange(SET_TIMER, at, min, max);
  }

  clearTimer(timer: number | string): void {
    this.list.addRange(CLEAR_TIMER, this.timerAt(timer, 'clearTimer'), 0, 0);
  }

  private delayOf(text: Duration): Micros {
    const delay = this.delays.get(text) ?? microsOfText('the delay of setTimer', text);
    this.delays.set(text, delay);
    return delay;
  }

  private timerAt(timer: number | string, method: string): number {
    const at = typeof timer === 'string' ? this.timers.indexOf(timer) : timer;
    if (at >= 0 && at < this.timers.length) return at;
    const timers = this.timers.length === 0 ? 'the process has none' : `available: ${this.timers.join(', ')}`;
    throw new Error(`${method}: there is no timer ${timer}; ${timers}`);
  }

  respond(request: number, body: T['Response']): void {
    this.list.add(RESPOND, request, body);
  }

  note(observation: T['Note']): void {
    this.list.add(NOTE, 0, observation);
  }

  tell(action: () => TracedAction): void {
    if (this.isTraced) this.list.add(LOCAL_ACTION, 0, action());
  }

  halt(reason: string): void {
    this.list.add(HALT, 0, reason);
  }
}
