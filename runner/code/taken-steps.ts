import type { ChainStep } from '../../reports/index.ts';
import { createWorld, withProcesses } from '../../sim/index.ts';
import type { Input, Process, ProcessTypes, RunSpec, Watch } from '../../sim/index.ts';
import type { NamedOutbox } from '../../sim/process/process.ts';
import { kindOfPayload } from '../../sim/values/payloads.ts';
import type { YieldNow } from '../host/slices.ts';
import { inSlices } from '../run/run-world.ts';

/** A step of a pure process. Since it depends only on its arguments, it can be repeated outside its run. */
export interface TakenStep {
  readonly node: string;
  readonly timers: readonly string[];
  /** The state before the step, or the disk at a start. */
  readonly state: unknown;
  readonly input: unknown;
  repeat(state: unknown, input: unknown, out: NamedOutbox<ProcessTypes>): unknown;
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

  const recorded = (process: Process<ProcessTypes>, node: string): Process<ProcessTypes> => {
    const { timers } = process;
    const record = (cause: string, state: unknown, input: unknown, repeat: TakenStep['repeat']): void => {
      const step = { node, timers, state, input, repeat };
      samples.set(cause, step);
      latest.set(node, step);
      collect(node);
    };
    return {
      timers,
      start(self, disk, incarnation, now, out) {
        record('start', disk, null, (read: typeof disk, _, to) =>
          process.start(self, read, incarnation, now, to),
        );
        return process.start(self, disk, incarnation, now, out);
      },
      step(state, input, now, out) {
        record(causeOf(input, timers), state, input, (from, read: typeof input, to) =>
          process.step(from, read, now, to),
        );
        return process.step(state, input, now, out);
      },
    };
  };

  const nodes = spec.system.nodes.map((node) =>
    withProcesses(node, (process) => recorded(process, node.name)),
  );
  const world = createWorld({
    ...spec,
    families: [],
    properties: [],
    watch,
    system: { ...spec.system, nodes },
  });
  await inSlices(
    {
      view: world.view,
      unsettled: false,
      runningStep: world.runningStep,
      step: () => world.view.events < last && world.step(),
      settle: () => world.settle(),
    },
    yieldNow,
  );
  return { ofChain, samples: [...samples.values()] };
}

/** The kind of an input, such as `vote` or `election timer`. */
function causeOf(input: Input<ProcessTypes>, timers: readonly string[]): string {
  switch (input.kind) {
    case 'receive':
      return kindOfPayload(input.message);
    case 'request':
      return `${kindOfPayload(input.body)} request`;
    case 'timer':
      return `${timers[input.timer]} timer`;
  }
}
