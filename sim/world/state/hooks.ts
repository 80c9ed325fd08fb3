import type { Micros } from '../../primitives/clock/micros.ts';
import type { ArmableFault, Fault, TimedFault, TimedRequest } from '../../primitives/plan/fault-plan.ts';
import type { Disk, Input, NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { AcceptanceResult } from '../../checks/property/acceptance-result.ts';
import type { Monitor } from '../../checks/property/property.ts';
import type { StateParts } from '../spec/system.ts';
import type { Payload } from './world-event.ts';

/**
 * A hook together with its monitor. All listeners share one hidden class, so a call needs no polymorphic
 * property lookup on the monitor.
 */
interface Listener<F> {
  readonly monitor: object;
  readonly hook: F;
}

type Listeners<T extends ProcessTypes, K extends keyof Monitor<T>> = Listener<NonNullable<Monitor<T>[K]>>[];

/**
 * A listener for steps. If `parts` is set, it receives only the steps that change one of these state parts.
 */
interface StepListener<T extends ProcessTypes> extends Listener<NonNullable<Monitor<T>['onStep']>> {
  readonly parts: readonly string[] | undefined;
}

function addListener<T extends ProcessTypes, K extends keyof Monitor<T>>(
  listeners: Listeners<T, K>,
  monitor: Monitor<T>,
  name: K,
): void {
  const hook = monitor[name];
  if (hook !== undefined) listeners.push({ monitor, hook });
}

/** The maximum number of state parts, because each takes one bit of a small integer. */
const MAX_PARTS = 30;

/**
 * The lookup table is preallocated for up to this many parts, because writing far beyond an array's end makes
 * it slow.
 */
const PREALLOCATED_PARTS = 14;

/** Notifies the monitors of events: each event reaches only the monitors with its hook. */
export class Hooks<T extends ProcessTypes> {
  private readonly stepListeners: StepListener<T>[] = [];
  private readonly parts: StateParts<T> | null;
  /** Caches the step listeners to notify, indexed by the bit mask of the changed parts. */
  private stepListenersByChange: (StepListener<T>[] | undefined)[] = [];
  private readonly durableListeners: Listeners<T, 'onDurable'> = [];
  /** The `onSend` listeners, indexed by message kind. */
  private readonly sendListeners: readonly Listeners<T, 'onSend'>[];
  private readonly lostListeners: Listeners<T, 'onLost'> = [];
  private readonly savingListeners: Listeners<T, 'onSaving'> = [];
  /** The `onDeliver` listeners, indexed by message kind. */
  private readonly deliverListeners: readonly Listeners<T, 'onDeliver'>[];
  private readonly requestListeners: Listeners<T, 'onRequest'> = [];
  private readonly respondListeners: Listeners<T, 'onRespond'> = [];
  private readonly noteListeners: Listeners<T, 'onNote'> = [];
  private readonly timerSetListeners: Listeners<T, 'onTimerSet'> = [];
  private readonly timerClearedListeners: Listeners<T, 'onTimerClear'> = [];
  private readonly timerListeners: Listeners<T, 'onTimer'> = [];
  private readonly armedListeners: Listeners<T, 'onArmed'> = [];
  private readonly faultSkippedListeners: Listeners<T, 'onFaultSkipped'> = [];
  private readonly waitEndListeners: Listeners<T, 'onWaitEnd'> = [];
  private readonly plannedRequestListeners: Listeners<T, 'onPlannedRequest'> = [];
  private readonly stateMissedListeners: Listeners<T, 'onStateMissed'> = [];
  private readonly acceptanceListeners: Listeners<T, 'onAcceptance'> = [];
  private readonly startListeners: Listeners<T, 'onStart'> = [];
  private readonly stopListeners: Listeners<T, 'onStop'> = [];
  private readonly faultListeners: Listeners<T, 'onFault'> = [];
  private readonly conditionListeners: Listeners<T, 'onConditions'> = [];
  private readonly endListeners: Listeners<T, 'onEnd'> = [];

  private readonly kinds: readonly string[];
  /** The sub-monitors that are already attached, so that a shared one is attached only once. */
  private readonly attachedParts = new Set<Monitor<T>>();

  /**
   * `kinds` lists all message kinds by index. `parts` defines the state parts that monitors may name, or is
   * null.
   */
  constructor(kinds: readonly string[], parts: StateParts<T> | null = null) {
    if (parts !== null && parts.names.length > MAX_PARTS)
      throw new Error(`a state has more parts than there are bits: ${parts.names.length}`);
    this.kinds = kinds;
    this.parts = parts;
    this.sendListeners = kinds.map(() => []);
    this.deliverListeners = kinds.map(() => []);
  }

  /** Registers a monitor's hooks. They are called after those of monitors that were attached earlier. */
  attach(monitor: Monitor<T>): void {
    for (const part of monitor.parts ?? []) {
      if (this.attachedParts.has(part)) continue;
      this.attachedParts.add(part);
      this.attach(part);
    }
    this.attachToSteps(monitor);
    addListener(this.durableListeners, monitor, 'onDurable');
    this.attachByKind(monitor, 'onSend', monitor.sendsOf, this.sendListeners);
    addListener(this.lostListeners, monitor, 'onLost');
    addListener(this.savingListeners, monitor, 'onSaving');
    this.attachByKind(monitor, 'onDeliver', monitor.deliversOf, this.deliverListeners);
    addListener(this.requestListeners, monitor, 'onRequest');
    addListener(this.respondListeners, monitor, 'onRespond');
    addListener(this.noteListeners, monitor, 'onNote');
    addListener(this.timerSetListeners, monitor, 'onTimerSet');
    addListener(this.timerClearedListeners, monitor, 'onTimerClear');
    addListener(this.timerListeners, monitor, 'onTimer');
    addListener(this.armedListeners, monitor, 'onArmed');
    addListener(this.faultSkippedListeners, monitor, 'onFaultSkipped');
    addListener(this.waitEndListeners, monitor, 'onWaitEnd');
    addListener(this.plannedRequestListeners, monitor, 'onPlannedRequest');
    addListener(this.stateMissedListeners, monitor, 'onStateMissed');
    addListener(this.acceptanceListeners, monitor, 'onAcceptance');
    addListener(this.startListeners, monitor, 'onStart');
    addListener(this.stopListeners, monitor, 'onStop');
    addListener(this.faultListeners, monitor, 'onFault');
    addListener(this.conditionListeners, monitor, 'onConditions');
    addListener(this.endListeners, monitor, 'onEnd');
  }

  step(node: NodeIndex, before: T['State'] | undefined, after: T['State'], input: Input<T> | null): void {
    const { parts } = this;
    if (this.stepListeners.length === 0) return;
    const notified =
      before === undefined || parts === null
        ? this.stepListeners
        : this.listenersFor(parts.changed(before, after));
    for (let i = 0; i < notified.length; i += 1) {
      const listener = notified[i];
      if (listener !== undefined) listener.hook.call(listener.monitor, node, before, after, input);
    }
  }

  durable(node: NodeIndex, before: T['Durable'] | undefined, after: T['Durable']): void {
    for (let i = 0; i < this.durableListeners.length; i += 1) {
      const listener = this.durableListeners[i];
      if (listener !== undefined) listener.hook.call(listener.monitor, node, before, after);
    }
  }

  send(from: NodeIndex, to: NodeIndex, payload: Payload<T>, kind: number): void {
    const notified = this.sendListeners[kind];
    if (notified === undefined) return;
    for (let i = 0; i < notified.length; i += 1) {
      const listener = notified[i];
      if (listener !== undefined) listener.hook.call(listener.monitor, from, to, payload);
    }
  }

  lost(from: NodeIndex, to: NodeIndex): void {
    for (let i = 0; i < this.lostListeners.length; i += 1) {
      const listener = this.lostListeners[i];
      if (listener !== undefined) listener.hook.call(listener.monitor, from, to);
    }
  }

  saving(node: NodeIndex, image: T['Durable']): void {
    for (let i = 0; i < this.savingListeners.length; i += 1) {
      const listener = this.savingListeners[i];
      if (listener !== undefined) listener.hook.call(listener.monitor, node, image);
    }
  }

  deliver(
    from: NodeIndex,
    to: NodeIndex,
    payload: T['Message'] | T['Response'],
    sentAt: Micros,
    kind: number,
  ): void {
    const notified = this.deliverListeners[kind];
    if (notified === undefined) return;
    for (let i = 0; i < notified.length; i += 1) {
      const listener = notified[i];
      if (listener !== undefined) listener.hook.call(listener.monitor, from, to, payload, sentAt);
    }
  }

  request(node: NodeIndex, id: number, body: T['Request'], origin: NodeIndex, sentAt: Micros): void {
    for (let i = 0; i < this.requestListeners.length; i += 1) {
      const listener = this.requestListeners[i];
      if (listener !== undefined) listener.hook.call(listener.monitor, node, id, body, origin, sentAt);
    }
  }

  respond(node: NodeIndex, id: number, body: T['Response'], origin: NodeIndex): void {
    for (let i = 0; i < this.respondListeners.length; i += 1) {
      const listener = this.respondListeners[i];
      if (listener !== undefined) listener.hook.call(listener.monitor, node, id, body, origin);
    }
  }

  note(node: NodeIndex, note: T['Note']): void {
    for (let i = 0; i < this.noteListeners.length; i += 1) {
      const listener = this.noteListeners[i];
      if (listener !== undefined) listener.hook.call(listener.monitor, node, note);
    }
  }

  timerSet(node: NodeIndex, timer: number, min: Micros, max: Micros): void {
    for (let i = 0; i < this.timerSetListeners.length; i += 1) {
      const listener = this.timerSetListeners[i];
      if (listener !== undefined) listener.hook.call(listener.monitor, node, timer, min, max);
    }
  }

  timerClear(node: NodeIndex, timer: number): void {
    for (let i = 0; i < this.timerClearedListeners.length; i += 1) {
      const listener = this.timerClearedListeners[i];
      if (listener !== undefined) listener.hook.call(listener.monitor, node, timer);
    }
  }

  timer(node: NodeIndex, timer: number): void {
    for (let i = 0; i < this.timerListeners.length; i += 1) {
      const listener = this.timerListeners[i];
      if (listener !== undefined) listener.hook.call(listener.monitor, node, timer);
    }
  }

  armed(fault: ArmableFault, planned: Fault): void {
    for (const { monitor, hook } of this.armedListeners) hook.call(monitor, fault, planned);
  }

  faultSkipped(planned: Fault): void {
    for (const { monitor, hook } of this.faultSkippedListeners) hook.call(monitor, planned);
  }

  waitEnd(position: number, bound: TimedFault | TimedRequest): void {
    for (const { monitor, hook } of this.waitEndListeners) hook.call(monitor, position, bound);
  }

  plannedRequest(position: number): void {
    for (const { monitor, hook } of this.plannedRequestListeners) hook.call(monitor, position);
  }

  stateMissed(planned: TimedFault | TimedRequest): void {
    for (const { monitor, hook } of this.stateMissedListeners) hook.call(monitor, planned);
  }

  acceptance(result: AcceptanceResult): void {
    for (const { monitor, hook } of this.acceptanceListeners) hook.call(monitor, result);
  }

  start(node: NodeIndex, disk: Disk<T>): void {
    for (let i = 0; i < this.startListeners.length; i += 1) {
      const listener = this.startListeners[i];
      if (listener !== undefined) listener.hook.call(listener.monitor, node, disk);
    }
  }

  stop(node: NodeIndex, reason: string | null): void {
    for (let i = 0; i < this.stopListeners.length; i += 1) {
      const listener = this.stopListeners[i];
      if (listener !== undefined) listener.hook.call(listener.monitor, node, reason);
    }
  }

  fault(fault: Fault, ended: boolean): void {
    for (let i = 0; i < this.faultListeners.length; i += 1) {
      const listener = this.faultListeners[i];
      if (listener !== undefined) listener.hook.call(listener.monitor, fault, ended);
    }
  }

  conditions(): void {
    for (let i = 0; i < this.conditionListeners.length; i += 1) {
      const listener = this.conditionListeners[i];
      if (listener !== undefined) listener.hook.call(listener.monitor);
    }
  }

  end(): void {
    for (let i = 0; i < this.endListeners.length; i += 1) {
      const listener = this.endListeners[i];
      if (listener !== undefined) listener.hook.call(listener.monitor);
    }
  }

  private attachToSteps(monitor: Monitor<T>): void {
    const listeners: Listeners<T, 'onStep'> = [];
    addListener(listeners, monitor, 'onStep');
    const parts = monitor.stepsOf;
    for (const part of parts ?? []) this.bitOf(part);
    // A spread would give each listener its own hidden class, and make every call polymorphic.
    for (const { monitor: each, hook } of listeners) this.stepListeners.push({ monitor: each, hook, parts });
    this.stepListenersByChange = [];
  }

  /** Returns the listeners for a step that changed the given parts, in the order of attachment. */
  private listenersFor(changed: number): readonly StepListener<T>[] {
    return this.stepListenersByChange[changed] ?? this.selectListeners(changed);
  }

  private selectListeners(changed: number): readonly StepListener<T>[] {
    const notified = this.stepListeners.filter(
      ({ parts }) => parts === undefined || parts.some((part) => (changed & this.bitOf(part)) !== 0),
    );
    if (this.stepListenersByChange.length === 0) {
      const parts = Math.min(this.parts?.names.length ?? 0, PREALLOCATED_PARTS);
      this.stepListenersByChange = new Array<StepListener<T>[] | undefined>(1 << parts);
    }
    this.stepListenersByChange[changed] = notified;
    return notified;
  }

  private bitOf(part: string): number {
    const position = this.parts?.names.indexOf(part) ?? -1;
    if (position < 0) throw new Error(`a monitor asks for steps of an unknown part: ${part}`);
    return 1 << position;
  }

  private attachByKind<K extends 'onSend' | 'onDeliver'>(
    monitor: Monitor<T>,
    name: K,
    wanted: readonly string[] | undefined,
    into: readonly Listeners<T, K>[],
  ): void {
    for (const kind of wanted ?? []) {
      if (!this.kinds.includes(kind))
        throw new Error(`a monitor asks for payloads of an unknown kind: ${kind}`);
    }
    this.kinds.forEach((kind, position) => {
      const listeners = into[position];
      if (listeners !== undefined && (wanted === undefined || wanted.includes(kind)))
        addListener(listeners, monitor, name);
    });
  }
}
