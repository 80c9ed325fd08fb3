import type { Micros } from '../clock/micros.ts';
import type { MicrosRange } from '../plan/fault-plan.ts';
import type { Input, NodeIndex, Outbox, Process, ProcessTypes } from '../process/process.ts';
import type { Watch } from '../property/property.ts';
import type { WorldView } from '../property/world-view.ts';
import { RepeatedDraws, drawKey } from '../random/repeated-draws.ts';
import { createWorld } from '../world/run.ts';
import type { RunSpec } from '../world/spec/run-spec.ts';
import type { System } from '../world/spec/system.ts';
import type { Payload } from '../world/state/world-event.ts';
import type { World } from '../world/world.ts';
import { isSettling } from '../world/spec/settling-process.ts';

/** A step that a node has taken. */
export interface SeenStep {
  /** The same in every run in which this happens to the node at this time. */
  readonly key: string;
  /** The number of its event. */
  readonly event: number;
}

/**
 * Repeats a run in which only some steps of its nodes happen. All else is as it was: what is sent takes as long as it did, and timers
 * fire when they did. So a follower that gets no heartbeat does not take its leader for dead.
 */
export class ChosenSteps<T extends ProcessTypes> {
  /** The steps of the whole run, which has to be made first. */
  readonly seen: SeenStep[] = [];
  private readonly draws: RepeatedDraws;
  /** When each timer has fired, by the clock of its node: by node, and its position there. */
  private readonly firings = new Map<string, Micros[]>();

  constructor(seed: number | string) {
    this.draws = new RepeatedDraws(seed);
  }

  /** The run as it was. Null: it has programs, whose steps cannot be left out. */
  whole(spec: RunSpec<T>): World<T> | null {
    if (spec.system.nodes.some(({ process }) => isSettling(process))) return null;
    return this.made({ ...spec, watch: this.arrivals(spec.system) }, (process, node, keyOf, view) => ({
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
    }));
  }

  /** The run with the steps of these keys alone. `happened`: receives those that have come about, as what led to them was there. */
  some(spec: RunSpec<T>, keys: ReadonlySet<string>, happened: Set<string>): World<T> {
    const { network } = spec.profile;
    // What was held up behind something else comes as late without it.
    const drawn = ([min, max]: MicrosRange): MicrosRange => [min, max + 1];
    const { latency, clientLatency = latency } = network;
    const free = { ...network, latency: drawn(latency), clientLatency: drawn(clientLatency) };
    const profile = { ...spec.profile, network: { ...free, order: 'any' as const } };
    return this.made({ ...spec, profile }, (process, node, keyOf) => {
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

  /** Remembers how long each message was under way, until its node has taken it. */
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

  private made(spec: RunSpec<T>, changed: Changed<T>): World<T> {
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
      process: changed(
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

type Changed<T extends ProcessTypes> = (
  process: Process<T>,
  node: NodeIndex,
  keyOf: (input: Input<T>) => string,
  view: () => WorldView<T> | null,
) => Process<T>;

/** The outbox, but for what is done about timers. */
function withoutTimers<T extends ProcessTypes>(out: Outbox<T>): Outbox<T> {
  return Object.create(out, {
    setTimer: { value: () => undefined },
    clearTimer: { value: () => undefined },
  }) as Outbox<T>;
}
