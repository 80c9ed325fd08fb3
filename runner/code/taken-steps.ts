import type { ChainStep } from '../../reports/index.ts';
import { createWorld, withProcesses } from '../../sim/index.ts';
import type { Input, Outbox, Process, ProcessTypes, RunSpec, Watch, World } from '../../sim/index.ts';
import type { NamedOutbox } from '../../sim/primitives/process/process.ts';
import { nameOfPayload } from '../../sim/primitives/values/payloads.ts';
import type { YieldNow } from '../host/slices.ts';
import { inSlices } from '../run/run-world.ts';

/** A step of a pure process. Since it depends only on its arguments, it can be repeated outside its run. */
export interface TakenStep {
  readonly node: string;
  readonly timers: readonly string[];
  /** The state before the step, or the disk at a start. */
  readonly state: unknown;
  readonly input: unknown;
  /** `delay` is added to the node's clock. */
  repeat(state: unknown, input: unknown, out: NamedOutbox<ProcessTypes>, delay?: number): unknown;
}

/** The steps that a rerun has collected. */
export interface TakenSteps {
  /** The step behind each entry of the chain that has one. */
  readonly ofChain: ReadonlyMap<ChainStep, TakenStep>;
  /** One step for each kind of input. They show which code runs in any step. */
  readonly samples: readonly TakenStep[];
}

/** Reruns a run of pure processes without its properties up to event `last`, and collects the steps of its causal chain. */
export async function takenSteps(
  spec: RunSpec<ProcessTypes>,
  chain: readonly ChainStep[],
  last: number,
  yieldNow: YieldNow,
): Promise<TakenSteps> {
  const ofChain = new Map<ChainStep, TakenStep>();
  const samples = new Map<string, TakenStep>();
  const latest = new Map<string, TakenStep>();
  const collect = (node: string): void => {
    const entry = chain.find((each) => each.n === world.view.events && each.node === node);
    const step = latest.get(node);
    if (entry !== undefined && entry.isDeadline !== true && step !== undefined) ofChain.set(entry, step);
  };
  // The entry of a step that saves has the number of the later event in which a save ends.
  const watch: Watch<ProcessTypes> = (view) => ({ onDurable: (node) => collect(view.name(node)) });

  const system = withObservedSteps(spec.system, (step, cause, out, perform) => {
    samples.set(cause, step);
    latest.set(step.node, step);
    collect(step.node);
    return perform(out);
  });
  const world = createWorld({ ...spec, families: [], properties: [], watch, system });
  await runUntil(world, last, yieldNow);
  return { ofChain, samples: [...samples.values()] };
}

/** Surrounds a step. `cause` is the kind of its input. It must call `perform` once, and return the resulting state. */
type StepObserver = (
  step: TakenStep,
  cause: string,
  out: Outbox<ProcessTypes>,
  perform: (out: Outbox<ProcessTypes>) => unknown,
) => unknown;

/** Returns a system of pure processes whose steps and starts all pass through an observer. */
export function withObservedSteps(
  system: RunSpec<ProcessTypes>['system'],
  observe: StepObserver,
): RunSpec<ProcessTypes>['system'] {
  const observed = (process: Process<ProcessTypes>, node: string): Process<ProcessTypes> => {
    const { timers } = process;
    return {
      timers,
      start(self, disk, incarnation, now, out) {
        const repeat = (read: typeof disk, _: unknown, to: typeof out): unknown =>
          process.start(self, read, incarnation, now, to);
        const step = { node, timers, state: disk, input: null, repeat };
        return observe(step, 'start', out, (to) => repeat(disk, null, to));
      },
      step(state, input, now, out) {
        const repeat = (from: unknown, read: typeof input, to: typeof out, delay = 0): unknown =>
          process.step(from, read, now + delay, to);
        const step = { node, timers, state, input, repeat };
        return observe(step, causeOf(input, timers), out, (to) => repeat(state, input, to));
      },
    };
  };
  const nodes = system.nodes.map((node) => withProcesses(node, (process) => observed(process, node.name)));
  return { ...system, nodes };
}

/** Steps a world of pure processes until it has handled event `last`, or its run is over. */
export function runUntil(world: World<ProcessTypes>, last: number, yieldNow: YieldNow): Promise<void> {
  return inSlices(
    {
      view: world.view,
      unsettled: false,
      runningStep: world.runningStep,
      step: () => world.view.events < last && world.step(),
      settle: () => world.settle(),
    },
    yieldNow,
  );
}

/** The kind of an input, such as `vote` or `election timer`. */
function causeOf(input: Input<ProcessTypes>, timers: readonly string[]): string {
  switch (input.kind) {
    case 'receive':
      return nameOfPayload(input.message);
    case 'request':
      return `${nameOfPayload(input.body)} request`;
    case 'timer':
      return `${timers[input.timer]} timer`;
  }
}
