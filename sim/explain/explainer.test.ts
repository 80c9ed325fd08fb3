import { expect, it } from 'vitest';
import { BranchedRun } from '../branch/branched-run.ts';
import { MILLISECOND, SECOND } from '../clock/micros.ts';
import type { TimedFault } from '../plan/fault-plan.ts';
import type { Process, ProcessTypes } from '../process/process.ts';
import { ANY_CLIENT } from '../service/client-waits.ts';
import { always } from '../invariants/always.ts';
import { defineSystem } from '../system/define-system.ts';
import type { SystemInput } from '../input/system-input.ts';
import { createWorld } from '../world/run.ts';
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

function outcomeOf({ input, branch }: Trial): TrialOutcome {
  const spec = system.build(input, true);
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
    expect([next.value, made]).toEqual([isDisturbed, runs]);
  },
);
