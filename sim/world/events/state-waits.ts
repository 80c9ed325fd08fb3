import type { Micros } from '../../primitives/clock/micros.ts';
import { ACTOR, PEER, isParticipant } from '../../primitives/plan/awaited-state.ts';
import type { AwaitedState, ReachedState } from '../../primitives/plan/awaited-state.ts';
import type { TimedFault, TimedRequest } from '../../primitives/plan/fault-plan.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { WorldView } from '../../checks/property/world-view.ts';
import { messageState } from '../spec/state-definition.ts';
import type { Participants, StateDefinition } from '../spec/state-definition.ts';
import type { WorldEvent } from '../state/world-event.ts';
import type { WorldState } from '../state/world-state.ts';

type Item = TimedFault | TimedRequest;

interface Wait<T extends ProcessTypes> {
  /** The item's event, which is queued again when the state is reached. */
  readonly event: WorldEvent<T>;
  readonly definition: StateDefinition<T>;
  readonly delay: Micros;
  /** The last time at which the state counts. */
  readonly until: Micros;
}

/**
 * Holds back the items of the plan that wait for a state. Waiting is not a step, so an item whose state never comes
 * leaves the run as it would be without that item.
 */
export class StateWaits<T extends ProcessTypes> {
  private readonly world: WorldState<T>;
  private readonly view: WorldView<T>;
  /** The open waits by the kind of their state, in the order in which they began. */
  private readonly waits: Record<StateDefinition<T>['kind'], readonly Wait<T>[]> = {
    message: [],
    step: [],
    condition: [],
  };
  /** The items that have begun to wait, and have not been due since. */
  private readonly held = new Map<WorldEvent<T>, Item>();
  private readonly reached = new Map<WorldEvent<T>, ReachedState>();
  private readonly checksEveryEvent: boolean = false;
  /** Whether anything that a condition reads may have changed since the conditions were last checked. */
  private hasChanged = false;

  constructor(world: WorldState<T>, view: WorldView<T>, items: readonly Item[]) {
    this.world = world;
    this.view = view;
    const awaited = items.flatMap(({ after }) => (after === undefined ? [] : [this.definitionOf(after)]));
    // A run pays only for the hooks that its plan needs.
    for (const message of new Set(awaited.flatMap((each) => (each.kind === 'message' ? [each.message] : []))))
      world.hooks.attach({
        sendsOf: [message],
        onSend: (from, to, payload) => this.onSend(message, { actor: from, peer: to }, payload),
      });
    const others = awaited.filter(({ kind }) => kind !== 'message');
    if (others.length === 0) return;
    const isFiltered = others.every(({ stepsOf }) => stepsOf !== undefined);
    this.checksEveryEvent = !isFiltered;
    world.hooks.attach({
      ...(isFiltered && { stepsOf: [...new Set(others.flatMap(({ stepsOf = [] }) => stepsOf))] }),
      onStep: (node, before, after) => this.onStep(node, before, after),
      onConditions: () => void (this.hasChanged = true),
    });
  }

  /**
   * Handles the event of an item that has `after`. At the planned time, this takes over the event and returns null. When
   * the event comes again, it returns the state that has been reached. The item must take place before `end`.
   */
  admit(event: WorldEvent<T>, item: Item, after: AwaitedState, end: Micros): ReachedState | null {
    const reached = this.reached.get(event);
    if (reached !== undefined) {
      this.reached.delete(event);
      this.held.delete(event);
      return reached;
    }
    const { delay = 0, within = Infinity } = after;
    const definition = this.definitionOf(after);
    const until = Math.min(item.at + within, end - 1 - delay);
    this.held.set(event, item);
    this.waits[definition.kind] = [...this.waits[definition.kind], { event, definition, delay, until }];
    this.hasChanged = true;
    this.checkConditions();
    return null;
  }

  /** Releases the items whose condition holds. It is called after every event. */
  checkConditions(): void {
    if (this.waits.condition.length === 0 || !(this.hasChanged || this.checksEveryEvent)) return;
    this.hasChanged = false;
    // Hundreds of requests can wait for the same condition.
    const results = new Map<StateDefinition<T>, Participants | null>();
    this.release('condition', (state) => {
      if (state.kind === 'condition' && !results.has(state)) results.set(state, state.holds(this.view));
      return results.get(state) ?? null;
    });
  }

  /** The items whose state has not come in time. */
  missed(): readonly Item[] {
    return [...this.held].flatMap(([event, item]) => (this.reached.has(event) ? [] : [item]));
  }

  private onSend(message: string, participants: Participants, payload: T['Message']): void {
    this.release('message', (state) =>
      state.kind === 'message' && state.message === message && state.matches?.(payload) !== false
        ? participants
        : null,
    );
  }

  private onStep(actor: NodeIndex, before: T['State'] | undefined, after: T['State']): void {
    this.hasChanged = true;
    if (this.waits.step.length === 0 || before === undefined) return;
    this.release('step', (state) => {
      const peer = state.kind === 'step' ? state.reachedBy(before, after) : null;
      return peer === null ? null : { actor, ...(peer >= 0 && { peer }) };
    });
  }

  /** Queues the items for whose state `test` returns participants, and drops the waits that have expired. */
  private release(
    kind: StateDefinition<T>['kind'],
    test: (state: StateDefinition<T>) => Participants | null,
  ): void {
    const { now, queue } = this.world;
    for (const wait of this.waits[kind]) {
      const participants = now <= wait.until ? test(wait.definition) : null;
      if (participants === null && now <= wait.until) continue;
      this.waits[kind] = this.waits[kind].filter((each) => each !== wait);
      if (participants === null) continue;
      this.reached.set(wait.event, this.reachedState(wait.definition, participants));
      wait.event.time = now + wait.delay;
      queue.push(wait.event);
    }
  }

  private reachedState({ label }: StateDefinition<T>, { actor, peer }: Participants): ReachedState {
    const actorName = this.view.name(actor);
    const peerName = peer === undefined ? undefined : this.view.name(peer);
    return {
      label: label.replaceAll(ACTOR, () => actorName).replaceAll(PEER, () => peerName ?? 'a node'),
      bind<Value>(value: Value) {
        const text = JSON.stringify(value);
        if (peerName === undefined && text.includes(JSON.stringify(PEER))) return undefined;
        const nameOf = (_key: string, part: unknown): unknown =>
          isParticipant(part) ? (part === ACTOR ? actorName : peerName) : part;
        return JSON.parse(text, nameOf) as Value;
      },
    };
  }

  private definitionOf({ state }: AwaitedState): StateDefinition<T> {
    return this.world.system.states?.get(state) ?? messageState(state);
  }
}
