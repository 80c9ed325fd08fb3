import { nodesOfFault } from '../../../faults/map-nodes.ts';
import type { SystemInput } from '../../../runs/input/system-input.ts';
import type { Fault } from '../../../primitives/plan/fault-plan.ts';
import { specOf } from '../../../testing/scripted-run.ts';
import { ZERO_BASELINE } from '../baseline.ts';
import type { Disturbance } from '../baseline.ts';
import { Experiments } from '../experiments.ts';
import type { Part, TrialSearch } from '../experiments.ts';
import type { Trial, TrialOutcome } from '../trial.ts';
import type { Variation } from '../variation.ts';

/** A trial as a model sees it. Each fault is written as its target. */
export interface ModelledTrial {
  /** The faults that the trial keeps. */
  readonly kept: string;

  /** The kept faults, and those that were injected before the branch point. */
  readonly injected: string;
  readonly since: number;

  /** The number of the trial's seed, or 0 for the original one. */
  readonly draw: number;
  readonly setting: unknown;
}

/** Returns the fraction of the original wait that a trial has. */
export type WaitModel = (trial: ModelledTrial) => number | boolean;

/** The wait to explain. */
export const OUTAGE: Disturbance = { kind: 'outage', from: 100, until: 200, isStart: false, clients: [0] };

/** A run that isolates the nodes a to f, 10 µs apart. Each event's number is its time. */
export class ModelledRun {
  readonly input: SystemInput;
  readonly parts: readonly Part[];
  readonly experiments: Experiments;

  /** The trials that have been run. */
  readonly trials: ModelledTrial[] = [];

  /** `fields` changes the faults of some nodes. There is one variation for each of the `settings`. */
  constructor({
    fields = {},
    roles = [],
    settings = [],
  }: { fields?: Record<string, object>; roles?: [string, string][]; settings?: number[] } = {}) {
    const input = specOf({
      chaos: 1000,
      faults: 'abcdef'
        .split('')
        .map((node, at): [number, Fault] => [10 * (at + 1), { kind: 'isolate', node, ...fields[node] }]),
    });
    this.input = input;
    this.parts = input.plan.faults.map(({ at }, position) => ({ kind: 'fault', position, at }));
    const strikes = new Map(
      this.parts.map(({ at }) => [at, { after: at, roles: new Map(at > 10 ? roles : []) }]),
    );
    const variations = settings.map((value): Variation => ({
      setting: 's',
      value,
      isTime: false,
      isDefault: false,
      input: { ...input, settings: { s: value } },
    }));
    this.experiments = new Experiments(
      { input, variations },
      this.parts,
      { ...outcomeOf(OUTAGE.from, 1), strikes },
      ZERO_BASELINE,
    );
  }

  /** Completes a search with the model in place of a simulation. In the trials, the wait begins at `from`. */
  complete<R>(search: TrialSearch<R>, model: WaitModel, from = OUTAGE.from): R {
    let next = search.next();
    while (next.done !== true) {
      const trial = modelled(next.value);
      this.trials.push(trial);
      next = search.next(outcomeOf(from, Number(model(trial))));
    }
    return next.value;
  }
}

function modelled({ input, branch }: Trial): ModelledTrial {
  const since = branch?.after ?? 0;
  const keptOrBefore = (time: number) =>
    input.plan.faults
      .flatMap(({ at, fault }, position) =>
        at < time || branch?.kept?.faults.has(position) !== false ? nodesOfFault(fault) : [],
      )
      .join('');
  return {
    kept: keptOrBefore(0),
    injected: keptOrBefore(since),
    since,
    draw: Number(branch?.seed.split(' ')[1] ?? 0),
    setting: input.settings?.['s'],
  };
}

function outcomeOf(from: number, fraction: number): TrialOutcome {
  return {
    waits: [{ client: 0, what: '', from, after: from, until: from + 100 * fraction, isServed: true }],
    end: 1000,
    strikes: new Map(),
  };
}
