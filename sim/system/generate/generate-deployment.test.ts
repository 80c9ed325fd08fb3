import { expect, it } from 'vitest';
import { SECOND } from '../../primitives/clock/micros.ts';
import { withDeployment } from './generate-deployment.ts';

interface Change {
  fault: { node: string; version: string };
}

const CHAOS = 60 * SECOND;
const upgraded = (name: string) => ({ name, process: {}, next: {} });
const MIGRATION = { name: 'm', process: { settled() {}, change: () => 'migration' } };
const SYSTEM = {
  specs: [upgraded('a'), MIGRATION, upgraded('b'), upgraded('c'), { name: 'fixed', process: {} }],
  deployment: [['a'], ['m'], ['b'], ['c']],
};

function plansOf(kinds: string[], system = SYSTEM, chaos = CHAOS) {
  const inputOf = (seed: number) => ({ seed, span: { chaos }, plan: { faults: [] } });
  return Array.from({ length: 300 }, (_, seed) => withDeployment(inputOf(seed), system, kinds).plan.faults);
}

/** Returns the distinct orders of changes. A capital letter is an upgrade, and a small one a rollback. */
function coursesOf(plans: Change[][]) {
  const letterOf = ({ fault: { node, version } }: Change) => (version === 'next' ? node.toUpperCase() : node);
  return new Set(plans.map((plan) => plan.map(letterOf).join('')));
}

it('completes, stops halfway, or rolls back as far as the last migration and may try again', () => {
  const forward = ['A', 'AM', 'AMB', 'AMBC'];
  const all = new Set([...forward, 'Aa', 'AaAMBC', 'AMBb', 'AMBbBC', 'AMBCcb', 'AMBCcbBC']);

  expect(coursesOf(plansOf(['upgrade']))).toEqual(new Set(forward));
  expect(coursesOf(plansOf(['upgrade', 'downgrade']))).toEqual(all);
  expect(coursesOf(plansOf([]))).toEqual(all);
  expect(coursesOf(plansOf([], SYSTEM, 0))).toEqual(new Set(['']));
});

it('puts a node that no step names anywhere in the order', () => {
  const courses = coursesOf(plansOf(['upgrade'], { ...SYSTEM, deployment: [['a'], ['b'], ['c']] }));

  expect([...courses].filter(({ length }) => length === 4).sort()).toEqual(['ABCM', 'ABMC', 'AMBC', 'MABC']);
});

it('leaves time before the first change and after the last one', () => {
  const times = plansOf([]).flatMap((plan) => plan.map(({ at }) => at / CHAOS));

  expect(Math.min(...times)).toBeCloseTo(0.05, 2);
  expect(Math.max(...times)).toBeCloseTo(0.8, 1);
});

it.each([
  ['pause', []],
  ['kill', ['m SIGKILL']],
  ['crash', ['m SIGKILL', 'm power']],
])('interrupts only migrations, and only as the fault %s allows', (kind, expected) => {
  const crashes = plansOf([kind]).flatMap((plan) => plan.filter(({ fault }) => fault.kind === 'crash'));

  expect(new Set(crashes.map(({ fault }) => `${fault.node} ${fault.signal ?? 'power'}`))).toEqual(
    new Set(expected),
  );
});
