import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type {
  Monitor,
  PropertyFamily,
  Reporter,
  ViolationDetail,
  Watch,
} from '../../checks/property/property.ts';
import { partAt } from '../../primitives/values/needed-parts.ts';
import type { StatePath } from '../../primitives/values/needed-parts.ts';
import type { WorldView } from '../../checks/property/world-view.ts';
import type { EventMask } from './witness-search.ts';
import type { Violation } from '../../checks/property/violation.ts';

/** Records every state of every node in a run, so that monitors can be shown an earlier one. */
export class StateLog<T extends ProcessTypes> {
  private readonly changes = new Map<NodeIndex, { event: number; state: T['State'] | undefined }[]>();

  /** The watch that records the states. Attach it to the world before the trials. */
  readonly watch: Watch<T> = (view) => {
    const note = (node: NodeIndex, state: T['State'] | undefined): void => {
      const known = this.changes.get(node) ?? [];
      this.changes.set(node, known);
      // Repeated runs are identical, so only the first one adds states.
      if ((known.at(-1)?.event ?? 0) < view.events) known.push({ event: view.events, state });
      else if (known.at(-1)?.event === view.events) known.splice(-1, 1, { event: view.events, state });
    };
    return { onStep: (node, _before, after) => note(node, after), onStop: (node) => note(node, undefined) };
  };

  /** Returns the number of the last event that changed this part of a node's state, or 0 if none did. */
  lastChange(node: NodeIndex, path: StatePath): number {
    const changes = this.changes.get(node) ?? [];
    const textAt = (at: number): string => JSON.stringify(partAt(changes[at]?.state, path)) ?? '';
    const last = changes.findLastIndex((_, at) => textAt(at) !== textAt(at - 1));
    return changes[last]?.event ?? 0;
  }

  /** Returns the state that a node had before an event. */
  before(node: NodeIndex, event: number): T['State'] | undefined {
    return this.changes.get(node)?.findLast((change) => change.event < event)?.state;
  }
}

/**
 * The view of a run with the events of a {@link EventMask} hidden. The last event is always visible, even for a
 * hidden node.
 */
class MaskedView<T extends ProcessTypes> {
  /** The world view, in which a hidden node keeps its last visible state. */
  readonly view: WorldView<T>;
  private readonly whole: WorldView<T>;
  private readonly mask: EventMask;
  /** The number of the violating event. */
  private readonly last: number;
  private readonly seenAtLast = new Set<NodeIndex>();

  constructor(whole: WorldView<T>, mask: EventMask, last: number, log: StateLog<T>) {
    this.whole = whole;
    this.mask = mask;
    this.last = last;
    // Monitors read a hidden node's state at every event, and finding it takes time in proportion to the run's length.
    const lastVisible = new Map<NodeIndex, T['State'] | undefined>();
    const state = (node: NodeIndex): T['State'] | undefined => {
      const from = mask.get(node);
      const isHidden = from !== undefined && whole.events >= from && !this.seenAtLast.has(node);
      if (!isHidden) return whole.state(node);
      if (!lastVisible.has(node)) lastVisible.set(node, log.before(node, from));
      return lastVisible.get(node);
    };
    this.view = Object.create(whole, { state: { value: state } }) as WorldView<T>;
  }

  /** The nodes that were involved in the last event. */
  get atLast(): Iterable<NodeIndex> {
    return this.seenAtLast;
  }

  /**
   * Whether the node's current event is visible to the monitor. In the last event, the call also adds the
   * node to `seenAtLast`, so that `view` shows its true state from then on.
   */
  isVisible(node: NodeIndex): boolean {
    const { events } = this.whole;
    if (events === this.last) this.seenAtLast.add(node);
    return events === this.last || events < (this.mask.get(node) ?? Infinity);
  }
}

/**
 * Shows a property's monitor only part of a run, and checks whether it reports the same violation as for the
 * whole run.
 */
export class VeiledTrial<T extends ProcessTypes> {
  /**
   * Whether the monitor, although some events were hidden from it, reported the original violation: at the
   * same event, and with the same texts.
   */
  isSame = false;
  /**
   * The numbers of the events that last changed the state fields on which the violation depends, at the nodes
   * involved in the violating event. It is filled only by a trial that hides nothing.
   */
  makers: readonly number[] = [];
  /** Attach it to a rerun of the failed run. `isSame` and `makers` are valid after that run. */
  readonly watch: Watch<T>;

  constructor(family: PropertyFamily<T>, violation: Violation, mask: EventMask, log: StateLog<T>) {
    this.watch = (view, { wakeAt }) => {
      const report: Reporter = {
        exercise() {},
        measure() {},
        share() {},
        wakeAt,
        violate: (property, detail) => {
          if (property !== violation.property || view.events !== violation.event) return;
          if (this.isSame || !isSameDetail(detail, violation)) return;
          this.isSame = true;
          if (mask.size > 0) return;
          this.makers = [...masked.atLast].flatMap((node) =>
            (detail.partsOf?.(node) ?? []).map((path) => log.lastChange(node, path)),
          );
        },
      };
      const masked = new MaskedView(view, mask, violation.event, log);
      return maskMonitor(family.monitor(masked.view, report, new Set([violation.property])), masked);
    };
  }
}

function isSameDetail(detail: ViolationDetail, violation: Violation): boolean {
  return (['message', 'expected', 'seen'] as const).every((part) => detail[part] === violation[part]);
}

/**
 * For each monitor hook, the index of the argument that is the affected node, or null if the hook concerns
 * the whole world.
 */
const HOOKS = {
  onStep: 0,
  onSaving: 0,
  onDurable: 0,
  onSend: 0,
  onLost: 0,
  onDeliver: 1,
  onRequest: 0,
  onRespond: 0,
  onNote: 0,
  onTimerSet: 0,
  onTimerClear: 0,
  onTimer: 0,
  onStart: 0,
  onStop: 0,
  onFault: null,
  onArmed: null,
  onFaultSkipped: null,
  onWaitEnd: null,
  onPlannedRequest: null,
  onStateMissed: null,
  onAcceptance: null,
  onConditions: null,
  onWake: null,
  onEnd: null,
} as const satisfies Record<
  Exclude<
    keyof Monitor<ProcessTypes>,
    | 'parts'
    | 'stepsOf'
    | 'sendsOf'
    | 'deliversOf'
    | 'overtime'
    | 'excuses'
    | 'excuseFor'
    | 'lackBehind'
    | 'clues'
  >,
  number | null
>;

/**
 * Wraps a monitor so that it receives no events of hidden nodes. If it throws because of the missing events,
 * it is disabled, and so reports no violation.
 */
function maskMonitor<T extends ProcessTypes>(monitor: Monitor<T>, masked: MaskedView<T>): Monitor<T> {
  let hasThrown = false;
  const hooks = Object.entries(HOOKS).flatMap(([name, about]) => {
    const hook: unknown = Reflect.get(monitor, name);
    if (typeof hook !== 'function') return [];
    const call = (...given: readonly unknown[]): void => {
      if (hasThrown || (about !== null && !masked.isVisible(given[about] as NodeIndex))) return;
      try {
        Reflect.apply(hook, monitor, given);
      } catch {
        hasThrown = true;
      }
    };
    return [[name, call] as const];
  });
  const lists = (['stepsOf', 'sendsOf', 'deliversOf'] as const).flatMap((name) =>
    monitor[name] === undefined ? [] : [[name, monitor[name]] as const],
  );
  const parts = monitor.parts?.map((part) => maskMonitor(part, masked));
  const overtime = monitor.overtime?.bind(monitor);
  return {
    ...Object.fromEntries<unknown>([...lists, ...hooks]),
    ...(parts && { parts }),
    ...(overtime && { overtime }),
  };
}
