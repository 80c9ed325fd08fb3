import { describe, expect, it } from 'vitest';
import { BranchedRun } from '../branch/branched-run.ts';
import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';
import { always } from '../../checks/invariants/always.ts';
import type { TimedFault } from '../../primitives/plan/fault-plan.ts';
import type { Process, ProcessTypes } from '../../primitives/process/process.ts';
import { ANY_CLIENT } from '../../checks/service/client-waits.ts';
import { defineSystem } from '../../system/define-system.ts';
import { specOf } from '../../testing/scripted-run.ts';
import { createWorld } from '../../world/run.ts';
import type { TrialSearch } from './experiments.ts';
import { Explainer } from './explainer.ts';
import { TrialWatch } from './trial-watch.ts';
import type { Trial, TrialOutcome } from './trial.ts';

interface State {
  readonly askedAt: number;
  readonly restsUntil: number;
  readonly open: readonly number[];
}

/** A server that responds once it has saved. */
const careful: Process<ProcessTypes> = {
  timers: [],
  start: () => ({}),
  step(state, input, now, out) {
    if (input.kind !== 'request') return state;
    out.save(now);
    out.respond(input.id, 'done');
    return state;
  },
};

/**
 * A server that responds immediately. In its resting variant, it stalls for five seconds after two idle
 * seconds.
 */
function serverThat(rests: boolean): Process<ProcessTypes> {
  return {
    timers: [],
    start: (): State => ({ askedAt: 0, restsUntil: 0, open: [] }),
    step(state: State, input, now, out): State {
      if (input.kind !== 'request') return state;
      const restsUntil = rests && now - state.askedAt > 2 * SECOND ? now + 5 * SECOND : state.restsUntil;
      const open = [...state.open, input.id];
      if (now < restsUntil) return { askedAt: now, restsUntil, open };
      for (const id of open) out.respond(id, 'done');
      return { askedAt: now, restsUntil, open: [] };
    },
  };
}

const system = defineSystem({
  nodes: ({ rests }) => ({ server: serverThat(rests), other: serverThat(false), careful }),
  requests: { server: ['work'] },
  properties: [always('time goes on', ({ now }) => now >= 0)],
  settings: { rests: { kind: 'flag', default: false, summary: 'Whether it takes time off.' } },
});

/** A client sends two requests a second for half a minute. */
function inputWith(faults: readonly TimedFault[], node = 'server'): SystemInput {
  const requests = Array.from({ length: 60 }, (_, n) => {
    return { at: n * 500 * MILLISECOND, node, body: 'work' };
  });
  return {
    ...system.generate(1),
    span: { chaos: 30 * SECOND, recovery: SECOND },
    plan: { faults, requests },
  };
}

function outcomeOf({ input, branch }: Trial, overrides = {}): TrialOutcome {
  const built = system.build(input, true);
  const spec = { ...built, system: { ...built.system, ...overrides } };
  const watch = new TrialWatch(input, ANY_CLIENT, spec.system, branch === null);
  const world = createWorld({ ...spec, families: [], watch: watch.watches });
  const run = branch === null ? world : new BranchedRun(world, branch);
  while (run.step());
  return watch.outcome(world.view.now);
}

/** The search is stopped before the trial that `isLast` selects. */
function explain(input: SystemInput, isLast: (tried: SystemInput) => boolean = () => false): Explainer {
  const explainer = new Explainer({ input, variations: system.variations?.(input) ?? [] }, ANY_CLIENT);
  const search = explainer.search();
  for (let next = search.next(); next.done !== true;) {
    if (isLast(next.value.input)) break;
    next = search.next(outcomeOf(next.value));
  }
  return explainer;
}

const pause = (node: string, at: number, lasts: number): TimedFault => {
  return { at: at * SECOND, fault: { kind: 'pause', node, for: lasts * SECOND } };
};
const causesOf = (input: SystemInput): unknown =>
  [...explain(input).causes.values()].map(({ because, parts, left }) => {
    return { because, faults: parts.map(({ position }) => position), left };
  });

it('names the fault that clients waited for, and no other', () => {
  const faults = [pause('other', 9, 8), pause('server', 10, 5), pause('other', 11, 8)];
  expect(causesOf(inputWith(faults))).toEqual([{ because: 'parts', faults: [1], left: 0 }]);
});

describe('with items that wait for a state', () => {
  const after = { state: 'late' };
  const late = {
    kind: 'condition',
    label: '',
    holds: ({ now }) => (now >= 20 * SECOND ? { actor: 0 } : null),
  };

  function partsOf(input: SystemInput) {
    const explainer = new Explainer({ input, variations: [] }, ANY_CLIENT);
    const search = explainer.search();
    for (let next = search.next(); next.done !== true;)
      next = search.next(outcomeOf(next.value, { states: new Map([['late', late]]) }));
    return [...explainer.causes.values()].map(({ parts }) => parts);
  }

  it('gives the time and the node at which a fault was injected', () => {
    const faults = [{ ...pause('@actor', 1, 5), after }, pause('other', 10, 2), pause('other', 21, 2)];
    const bound = { ...pause('server', 20, 5), after };
    expect(partsOf(inputWith(faults))).toEqual([[{ kind: 'fault', position: 0, at: 20 * SECOND, bound }]]);
  });

  it('does not blame a fault whose state never came', () => {
    const faults = [{ ...pause('server', 9, 5), after: { ...after, within: 1 } }, pause('server', 10, 5)];
    expect(partsOf(inputWith(faults))).toMatchObject([[{ position: 1 }]]);
  });
});

it('names both of two faults as the cause if either alone makes clients wait', () => {
  const faults = [pause('server', 10, 5), pause('other', 10, 5), pause('server', 10.1, 5)];
  expect(causesOf(inputWith(faults))).toEqual([{ because: 'parts', faults: [0, 2], left: 0 }]);
});

it('names a long fault even if clients wait for it at random times', () => {
  const slow = { kind: 'diskSlow', node: 'careful', latency: [0, 6 * SECOND], for: 20 * SECOND } as const;
  const causes = causesOf(inputWith([pause('other', 4, 1), { at: 5 * SECOND, fault: slow }], 'careful'));
  expect(causes).not.toEqual([]);
  for (const cause of causes as object[]) expect(cause).toMatchObject({ because: 'parts', faults: [1] });
});

it('explains nothing if no client waited', () => {
  expect(causesOf(inputWith([]))).toEqual([]);
  expect(causesOf(inputWith([pause('other', 10, 5)]))).toEqual([]);
});

it('names no more than the maximum number of faults as the cause of a wait', () => {
  const faults = Array.from({ length: 6 }, (_, n) => pause('server', 10 + n / 10, 5));
  expect(causesOf(inputWith(faults))).toMatchObject([{ because: 'unknown' }]);
});

it('blames no fault for a wait that the same seed also has without faults', () => {
  const input = inputWith([pause('other', 4, 1)], 'careful');
  const explainer = new Explainer({ input, variations: [] }, ANY_CLIENT);
  const search = explainer.search();
  // Only the original seed's draws produce one long wait.
  for (let next = search.next(); next.done !== true;) {
    const long = next.value.branch === null ? 9 * SECOND : 1;
    const waits = [1, 1, long].map((length, n) => {
      const from = 3 * n * SECOND;
      return { client: 0, what: '', from, after: n, until: from + length, isServed: true };
    });
    next = search.next({ waits, end: 30 * SECOND, strikes: new Map() });
  }
  expect([...explainer.causes.values()]).toMatchObject([{ because: 'no-fault', parts: [] }]);
});

it('reports the cause before it tries settings that would have prevented it', () => {
  const input = { ...inputWith([pause('server', 10, 3)]), settings: { rests: true } };
  const [cause] = explain(input, (tried) => tried.settings?.['rests'] === false).causes.values();
  expect(cause).toMatchObject({ because: 'parts', parts: [{ position: 0 }], remedies: [] });
});

it('names the setting whose default value would have prevented the wait', () => {
  const input = { ...inputWith([pause('server', 10, 3)]), settings: { rests: true } };
  const [cause] = explain(input).causes.values();
  expect(cause).toMatchObject({ because: 'parts', remedies: [{ setting: 'rests', value: false }] });
});

it.each([
  ['far longer than without faults', { actual: 9, without: 1, calm: 1 }, true, 1],
  ['somewhat longer', { actual: 3, without: 1, calm: 1 }, true, 4],
  ['as long as with other draws', { actual: 3, without: 1, calm: 3 }, false, 2],
  ['as long as the same seed without faults', { actual: 9, without: 9, calm: 1 }, false, 4],
])(
  'decides in few runs whether faults made clients wait, for a wait that is %s',
  (_, seconds, isDisturbed, runs) => {
    const waiting = (longest: number): TrialOutcome => {
      const waits = [1, 1, longest].map((length, n) => {
        const from = 3 * n * SECOND;
        return { client: 0, what: '', from, after: n, until: from + length * SECOND, isServed: true };
      });
      return { waits, end: 30 * SECOND, strikes: new Map() };
    };
    const input = inputWith([pause('server', 6, 9)]);
    const look = new Explainer({ input, variations: [] }, ANY_CLIENT).look(waiting(seconds.actual));
    let made = 0;
    let next = look.next();
    for (; next.done !== true; made += 1)
      next = look.next(waiting(next.value.branch === null ? seconds.without : seconds.calm));
    expect(next.value).toEqual(isDisturbed);
    expect(made).toEqual(runs);
  },
);

describe('with given outages', () => {
  const planned = specOf({
    faults: [
      [5, { kind: 'crash', node: 'a' }],
      [6, { kind: 'restart', node: 'a' }],
    ],
    requests: [0, 1].map((at) => ({ at, node: 'a', body: 0 })),
  });
  const explainerOf = (input = planned) =>
    new Explainer({ input, variations: [] }, { ...ANY_CLIENT, asks: () => null });

  /** Returns the outcome of a run that first serves a client at 1 µs, and then has an outage in each millisecond. */
  const withOutages = (lengths: number[]) => ({
    end: 1e4,
    strikes: new Map(),
    waits: [1, ...lengths].map((length, at) => ({
      client: 0,
      what: '',
      after: 0,
      from: 1000 * at,
      until: 1000 * at + length,
      isServed: true,
    })),
  });

  /** Answers each trial with the next list of outages, and all further ones with the last. */
  function answer<R>(search: TrialSearch<R>, ...outages: number[][]) {
    const trials: Trial[] = [];
    let next = search.next();
    while (next.done !== true)
      next = search.next(withOutages(outages[trials.push(next.value) - 1] ?? outages.at(-1) ?? []));
    return { trials, result: next.value };
  }

  it.each([
    [
      [19, 100, 20],
      [100, 20],
    ],
    [
      [50, 60, 70, 80, 90, 99],
      [99, 90, 80, 70, 60],
    ],
  ])('explains at most five of %j, down to a fifth of the longest', (lengths, chosen) => {
    const explainer = explainerOf();
    const { trials } = answer(explainer.search(), lengths, [1]);
    expect([...explainer.causes.keys()].map(({ from, until }) => until - from)).toEqual(chosen);
    // Repairs, and requests before the first response, are no causes.
    expect(trials.slice(1, 4).map(({ branch }) => branch)).toMatchObject(
      [1, 2, 3].map((n) => ({ seed: `calm ${n}`, kept: { faults: new Set([1]), requests: new Set([0]) } })),
    );
  });

  it.each([
    [planned, { times: 2, of: 3 }],
    [specOf({}), { times: 0, of: 0 }],
  ])('blames no fault for a long outage that most runs have (%#)', (input, again) => {
    const explainer = explainerOf(input);
    answer(explainer.search(), [3000], [1999], [2000]);
    expect([...explainer.causes.values()]).toMatchObject([{ because: 'no-fault', again }]);
  });

  it.each([
    [[10], [10], true, 1],
    [[55, 90], [10], true, 4],
    [[56, 90], [10], false, 4],
    [[50], [90], false, 2],
  ])(
    'decides quickly whether faults matter if the same seed waits %j without them, and others %j',
    (without, calm, matter, runs) => {
      const { result, trials } = answer(explainerOf().look(withOutages([100, 90])), without, calm);
      expect(result).toEqual(matter);
      expect(trials).toHaveLength(runs);
      expect(answer(explainerOf(specOf({})).look(withOutages([100])))).toEqual({ result: false, trials: [] });
    },
  );
});
