import type { ControllerOutbox } from '../../../core/controller/port.ts';
import type { Scenario } from '../../../scenarios/input/file/scenario.ts';
import { generateRun } from '../../../scenarios/runs/generate/generate-run.ts';
import { prepare } from '../../../scenarios/system/prepare.ts';
import { createWorld } from '../../../sim/index.ts';
import type { Output } from './corruptions.ts';

/** The ways in which a controller tells the outside something. Monitors also request the `list` of members themselves. */
export type Channel = 'response' | 'log' | 'list';

/** Where in a run an output appears. */
export interface Moment {
  readonly controllers: number;
  readonly event: number;
  /** Ends the run after this time, unless it ends sooner. */
  endAfter(delay: number): void;
}

/** Returns what the outside gets in place of an output. */
export type Interceptor = (channel: Channel, output: Output, moment: Moment) => readonly Output[];

/** Runs a seed with a `core` that `hooks.ts` has patched, and returns the id of the property that it violates. */
export function interceptedRun(scenario: Scenario, seed: number, intercept: Interceptor): string | null {
  const generated = generateRun(scenario, seed);
  let end = Infinity;
  let view = { now: 0, events: 0 };
  const moment: Moment = {
    controllers: generated.voters + generated.spares,
    get event() {
      return view.events;
    },
    endAfter(delay) {
      end = Math.min(end, view.now + delay);
    },
  };
  const through = <T>(channel: Channel, output: T): readonly T[] =>
    intercept(channel, output as Output, moment) as T[];
  const outbox = (out: ControllerOutbox): ControllerOutbox => ({
    send: (to, message) => out.send(to, message),
    save: (durable) => out.save(durable),
    setTimer: (timer, min, max) => out.setTimer(timer, min, max),
    clearTimer: (timer) => out.clearTimer(timer),
    halt: (reason) => out.halt(reason),
    respond: (id, body) => through('response', body).forEach((each) => out.respond(id, each)),
    note: (note) => through('log', note).forEach((each) => out.note(each)),
  });
  const members = (list: unknown): unknown => through('list', { kind: 'members', rows: list })[0]?.rows ?? [];
  Object.assign(globalThis, { outputHooks: { outbox, members } });
  const world = createWorld(prepare(generated));
  ({ view } = world);
  while (view.now <= end && world.step());
  return world.result().violation?.property ?? null;
}
