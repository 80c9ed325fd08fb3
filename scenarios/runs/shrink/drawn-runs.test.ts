import { expect, it } from 'vitest';
import { SECOND, Shrinker } from '../../../sim/index.ts';
import type { Violation } from '../../../sim/index.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { costOf, faultsOf, keyOf, tryScenarios } from './candidate.ts';
import type { Candidate, RunSource } from './candidate.ts';
import { withDrawnRuns } from './drawn-runs.ts';

const failure = { property: 'log-matching' } as Violation;

/** Returns a scenario of one node, whose name says where it comes from. */
function scenarioOf(name: string, faults: number, seconds: number, summary = ''): Scenario {
  const crash = { at: 0, fault: { kind: 'crash', node: 'ctrl1' } } as const;
  const duration = [seconds * SECOND, seconds * SECOND] as const;
  return { name, summary, duration, faults: Array.from({ length: faults }, () => crash) };
}

/** Proposes thirty different runs of 1000 s, each with one fault fewer. */
const cuts = tryScenarios(({ candidate: { scenario } }) =>
  Array.from({ length: 30 }, (_, index) =>
    scenarioOf(`cut of ${scenario.name}`, faultsOf(scenario).length - 1, 1000, String(index)),
  ),
);

/** Returns a source of runs with two faults and this length. */
function sourceOf(name: string, seconds: number): RunSource {
  return (_original, { candidate }) =>
    faultsOf(candidate.scenario).length <= 2
      ? null
      : (stream) => scenarioOf(name, 2, seconds, String(stream.int(0, 1e9)));
}

function search(faults: number, fails: (scenario: Scenario) => boolean = () => false) {
  const original = { candidate: { scenario: scenarioOf('original', faults, 1000), seed: 7 }, failure };
  const pass = withDrawnRuns(cuts, [sourceOf('short', 100), () => null, sourceOf('long', 400)]);
  const shrinker = new Shrinker(original, pass, keyOf);
  const tried: Candidate[] = [];
  for (let { next } = shrinker; next !== null; next = shrinker.next) {
    tried.push(next);
    shrinker.tell(fails(next.scenario) ? failure : null);
  }
  return { best: shrinker.best.candidate.scenario, tried };
}

/** Returns the cost of the candidates with this name, in thousands of member-seconds. */
function costIn(tried: readonly Candidate[], name: string): number {
  const own = tried.filter(({ scenario }) => scenario.name === name);
  return Math.round(own.reduce((sum, { scenario }) => sum + costOf(scenario), 0) / 1000);
}

it('gives the cuts half of the work at first and a quarter later, and each source an equal part of the rest', () => {
  const { tried } = search(9);
  const positions = [...tried.keys()].filter((index) => tried[index]?.scenario.name === 'cut of original');
  const costsUntil = (cut: number) =>
    ['cut of original', 'short', 'long'].map((name) =>
      costIn(tried.slice(0, (positions[cut - 1] ?? 0) + 1), name),
    );

  expect({ early: costsUntil(18), late: costsUntil(30) }).toEqual({ early: [18, 9, 9], late: [30, 24, 24] });
});

it('continues to draw after the last cut, and for longer if many faults are left', () => {
  const drawnCost = (faults: number) => 2 * costIn(search(faults).tried, 'short');

  expect({ ofNine: drawnCost(9), ofFour: drawnCost(4) }).toEqual({ ofNine: 150, ofFour: 20 });
});

it('begins the cuts again from a drawn run that fails', () => {
  const { best } = search(9, ({ name }) => name === 'long' || name === 'cut of long');

  expect({ name: best.name, faults: faultsOf(best).length }).toEqual({ name: 'cut of long', faults: 1 });
});

it('tries the same runs every time', () => {
  expect(search(9).tried).toEqual(search(9).tried);
});
