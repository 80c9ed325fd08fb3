import type { NodeIndex, ProcessTypes } from '../process/process.ts';
import type { Monitor, PropertyFamily, Reporter, ViolationDetail, Watch } from '../property/property.ts';
import { partAt } from '../values/needed-parts.ts';
import type { StatePath } from '../values/needed-parts.ts';
import type { WorldView } from '../property/world-view.ts';
import type { Veil } from './witness-search.ts';
import type { Violation } from '../property/violation.ts';

/** The states of nodes after each event that changed one, for monitors that see an earlier one. */
export class StateLog<T extends ProcessTypes> {
  private readonly changes = new Map<NodeIndex, { event: number; state: T['State'] | undefined }[]>();

  /** To be given to the world before the trials. */
  readonly watch: Watch<T> = (view) => {
    const note = (node: NodeIndex, state: T['State'] | undefined): void => {
      const known = this.changes.get(node) ?? [];
      this.changes.set(node, known);
      // Repeated runs are the same: the first has told all.
      if ((known.at(-1)?.event ?? 0) < view.events) known.push({ event: view.events, state });
      else if (known.at(-1)?.event === view.events) known.splice(-1, 1, { event: view.events, state });
    };
    return { onStep: (node, _before, after) => note(node, after), onStop: (node) => note(node, undefined) };
  };

  /** The last event that has changed this part of a node's state; 0: none. */
  lastChange(node: NodeIndex, path: StatePath): number {
    const changes = this.changes.get(node) ?? [];
    const textAt = (at: number): string => JSON.stringify(partAt(changes[at]?.state, path)) ?? '';
    const last = changes.findLastIndex((_, at) => textAt(at) !== textAt(at - 1));
    return changes[last]?.event ?? 0;
  }

  /** The state that a node had before an event. */
  before(node: NodeIndex, event: number): T['State'] | undefined {
    return this.changes.get(node)?.findLast((change) => change.event < event)?.state;
  }
}

/** What a monitor sees of a run through a veil. What happens in the last event is always seen, but not what came before it. */
class Sight<T extends ProcessTypes> {
  /** The world without what is hidden. */
  readonly view: WorldView<T>;
  private readonly whole: WorldView<T>;
  private readonly veil: Veil;
  private readonly last: number;
  private readonly seenAtLast = new Set<NodeIndex>();

  constructor(whole: WorldView<T>, veil: Veil, last: number, log: StateLog<T>) {
    this.whole = whole;
    this.veil = veil;
    this.last = last;
    const state = (node: NodeIndex): T['State'] | undefined => {
      const from = veil.get(node);
      const isHidden = from !== undefined && whole.events >= from && !this.seenAtLast.has(node);
      return isHidden ? log.before(node, from) : whole.state(node);
    };
    this.view = Object.create(whole, { state: { value: state } }) as WorldView<T>;
  }

  /** The nodes to which something happened in the last event. */
  get atLast(): Iterable<NodeIndex> {
    return this.seenAtLast;
  }

  /** Whether the monitor learns of what happens to a node now. */
  has(node: NodeIndex): boolean {
    const { events } = this.whole;
    if (events === this.last) this.seenAtLast.add(node);
    return events === this.last || events < (this.veil.get(node) ?? Infinity);
  }
}

/** Lets the monitor of a property see a run in part, and finds out whether it is violated as in the whole run. */
export class VeiledTrial<T extends ProcessTypes> {
  /** Whether the property was violated at the same event in the same words. */
  isSame = false;
  /** The events that have made the parts of the last node's state from which the violation follows. */
  makers: readonly number[] = [];
  readonly watch: Watch<T>;

  constructor(family: PropertyFamily<T>, violation: Violation, veil: Veil, log: StateLog<T>) {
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
          if (veil.size > 0) return;
          this.makers = [...sight.atLast].flatMap((node) =>
            (detail.partsOf?.(node) ?? []).map((path) => log.lastChange(node, path)),
          );
        },
      };
      const sight = new Sight(view, veil, violation.event, log);
      return veiled(family.monitor(sight.view, report, new Set([violation.property])), sight);
    };
  }
}

function isSameDetail(detail: ViolationDetail, violation: Violation): boolean {
  return (['message', 'expected', 'seen'] as const).every((part) => detail[part] === violation[part]);
}

/** The hooks of a monitor, and which of the arguments is the node that something happens to; null for what happens to the world. */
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
  onConditions: null,
  onWake: null,
  onEnd: null,
} as const satisfies Record<
  Exclude<keyof Monitor<ProcessTypes>, 'parts' | 'stepsOf' | 'sendsOf' | 'deliversOf' | 'overtime' | 'clues'>,
  number | null
>;

/** The monitor without what happens to hidden nodes. One that this confuses so much that it throws has seen too little. */
function veiled<T extends ProcessTypes>(monitor: Monitor<T>, sight: Sight<T>): Monitor<T> {
  let isConfused = false;
  const hooks = Object.entries(HOOKS).flatMap(([name, about]) => {
    const hook: unknown = Reflect.get(monitor, name);
    if (typeof hook !== 'function') return [];
    const call = (...given: readonly unknown[]): void => {
      if (isConfused || (about !== null && !sight.has(given[about] as NodeIndex))) return;
      try {
        Reflect.apply(hook, monitor, given);
      } catch {
        isConfused = true;
      }
    };
    return [[name, call] as const];
  });
  const lists = (['stepsOf', 'sendsOf', 'deliversOf'] as const).flatMap((name) =>
    monitor[name] === undefined ? [] : [[name, monitor[name]] as const],
  );
  const parts = monitor.parts?.map((part) => veiled(part, sight));
  const overtime = monitor.overtime?.bind(monitor);
  return {
    ...Object.fromEntries<unknown>([...lists, ...hooks]),
    ...(parts && { parts }),
    ...(overtime && { overtime }),
  };
}
