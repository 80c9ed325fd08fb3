import type { Micros } from '../../primitives/clock/micros.ts';
import type { MicrosRange } from '../../primitives/plan/fault-plan.ts';
import type { Input, NodeIndex, Outbox, Process, ProcessTypes } from '../../primitives/process/process.ts';
import type { Watch } from '../../checks/property/property.ts';
import type { WorldView } from '../../checks/property/world-view.ts';
import { RepeatedDraws, drawKey } from '../../primitives/random/repeated-draws.ts';
import { createWorld } from '../../world/run.ts';
import type { RunSpec } from '../../world/spec/run-spec.ts';
import type { System } from '../../world/spec/system.ts';
import type { Payload } from '../../world/state/world-event.ts';
import type { World } from '../../world/world.ts';
import { isSettling } from '../../world/spec/settling-process.ts';

/** A step that a node has taken. */
export interface SeenStep {
  /** Identifies the step across runs, by its node, time and input. */
  readonly key: string;
  /** The number of the step's event in the original run. */
  readonly event: number;
}

/**
 * Reruns a run with only a subset of its nodes' steps. Everything else is pinned: messages take as long as
 * they did, and timers fire when they did. A follower whose heartbeats are omitted therefore does not suspect
 * its leader.
 */
export class ChosenSteps<T extends ProcessTypes> {
  /**
   * The steps that the nodes took in the complete run. The list is filled when the world from
   * {@link ChosenSteps.whole} is run.
   */
  readonly seen: SeenStep[] = [];
  private readonly draws: RepeatedDraws;
  /** The local times at which each timer fired, keyed by node and timer index. */
  private readonly firings = new Map<string, Micros[]>();

  constructor(seed: number | string) {
    this.draws = new RepeatedDraws(seed);
  }

  /**
   * Creates the world for the complete run, which records the steps. Returns null if the system has programs,
   * whose steps cannot be omitted.
   */
  whole(spec: RunSpec<T>): World<T> | null {
    if (spec.system.nodes.some(({ process }) => isSettling(process))) return null;
    return this.createWrappedWorld(
      { ...spec, watch: this.arrivals(spec.system) },
      (process, node, keyOf, view) => ({
        timers: process.timers,
        start: (...given) => process.start(...given),
        step: (state, input, now, out) => {
          this.seen.push({ key: keyOf(input), event: view()?.events ?? 0 });
          if (input.kind === 'timer') {
            const timer = `${node} ${input.timer}`;
            const known = this.firings.get(timer) ?? [];
            this.firings.set(timer, known);
            known.push(now);
          }
          return process.step(state, input, now, out);
        },
      }),
    );
  }

  /**
   * Creates a world in which only the steps with the given keys are executed. `happened` collects the keys of
   * those that occur, which requires that their inputs still arrive.
   */
  some(spec: RunSpec<T>, keys: ReadonlySet<string>, happened: Set<string>): World<T> {
    const { network } = spec.profile;
    // Make every latency a range, so that it is drawn and can be pinned. A message that was queued behind
    // another then keeps its delay.
    const drawn = ([min, max]: MicrosRange): MicrosRange => [min, max + 1];
    const { latency, clientLatency = latency } = network;
    const free = { ...network, latency: drawn(latency), clientLatency: drawn(clientLatency) };
    const profile = { ...spec.profile, network: { ...free, order: 'any' as const } };
    return this.createWrappedWorld({ ...spec, profile }, (process, node, keyOf) => {
      const fired = process.timers.map(() => 0);
      const arm = (timer: number, now: Micros, out: Outbox<T>): void => {
        const known = this.firings.get(`${node} ${timer}`) ?? [];
        const next = known.findIndex((at, position) => position >= (fired[timer] ?? 0) && at >= now);
        if (next === -1) return;
        fired[timer] = next + 1;
        const delay = (known[next] ?? now) - now;
        out.setTimer(timer, delay, delay);
      };
      return {
        timers: process.timers,
        start: (self, disk, incarnation, now, out) => {
          const state = process.start(self, disk, incarnation, now, withoutTimers(out));
          for (const timer of process.timers.keys()) arm(timer, now, out);
          return state;
        },
        step: (state, input, now, out) => {
          if (input.kind === 'timer') arm(input.timer, now, out);
          const key = keyOf(input);
          if (!keys.has(key)) return state;
          happened.add(key);
          return process.step(state, input, now, withoutTimers(out));
        },
      };
    });
  }

  /** Returns a watch that records each message's delay, up to the step that handles it. */
  private arrivals(system: System<T>): Watch<T> {
    const times = new Map<string, number>();
    return (view) => {
      const arrived = (from: NodeIndex, to: NodeIndex, payload: Payload<T>, sentAt: Micros): void => {
        if (from < 0) return;
        const name = `network/${view.name(from)}→${view.name(to)}/${system.messageKinds[system.kindOf(payload)] ?? ''}`;
        const time = times.get(`${name} ${sentAt}`) ?? 0;
        times.set(`${name} ${sentAt}`, time + 1);
        this.draws.set(drawKey(name, sentAt, time), view.now - sentAt);
      };
      return {
        onDeliver: arrived,
        onRequest: (node, _id, body, from, sentAt) => arrived(from, node, body, sentAt),
      };
    };
  }

  private createWrappedWorld(spec: RunSpec<T>, wrap: ProcessWrapper<T>): World<T> {
    const { system } = spec;
    let view: WorldView<T> | null = null;
    const times = new Map<string, number>();
    const keyOf = (node: NodeIndex, input: Input<T>): string => {
      const what = input.kind === 'receive' ? input.from : input.kind === 'timer' ? input.timer : '';
      const same = `${node} ${view?.now ?? 0} ${input.kind} ${what}`;
      const time = times.get(same) ?? 0;
      times.set(same, time + 1);
      return `${same} ${time}`;
    };
    const nodes = system.nodes.map((node, index) => ({
      ...node,
      process: wrap(
        node.process,
        index,
        (input) => keyOf(index, input),
        () => view,
      ),
    }));
    const world = createWorld(
      { ...spec, system: { ...system, nodes } },
      this.draws.next(() => view?.now ?? 0),
    );
    ({ view } = world);
    return world;
  }
}

type ProcessWrapper<T extends ProcessTypes> = (
  process: Process<T>,
  node: NodeIndex,
  keyOf: (input: Input<T>) => string,
  view: () => WorldView<T> | null,
) => Process<T>;

/** Returns an outbox that ignores `setTimer` and `clearTimer`. */
function withoutTimers<T extends ProcessTypes>(out: Outbox<T>): Outbox<T> {
  return Object.create(out, {
    setTimer: { value: () => undefined },
    clearTimer: { value: () => undefined },
  }) as Outbox<T>;
}
