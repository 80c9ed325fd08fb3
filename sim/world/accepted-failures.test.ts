import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { ACCEPTED_FAILURE } from '../checks/property/accepted-failure.ts';
import { testExcuse } from '../testing/test-excuse.ts';
import { always, defineSystem, run, signatureOf } from '../index.ts';
import type { Reporter } from '../index.ts';

const NAMES = ['ann', 'bob', 'cat'];

/** Each request makes its node break one promise in one way, until its next request. */
const BUGS = ['loses', 'repeats', 'waits', 'throws'] as const;
type Bug = (typeof BUGS)[number];
type History = readonly (readonly [node: string, bug: Bug])[];
const PROPERTY = {
  loses: 'data-is-right',
  repeats: 'data-is-right',
  waits: 'nobody-waits',
  throws: 'no-crash',
};
const SIGNATURE = {
  loses: 'data-is-right | all | any# loses data',
  repeats: 'data-is-right | all | any# repeats data',
  waits: 'nobody-waits | ann | false (return {…} instead to show what was seen)',
  throws: 'no-crash | ann | it throws',
};

const member = {
  timers: [],
  start: () => 'works',
  step(_state: unknown, { body }: { body: string }) {
    if (body === 'throws') throw new Error('it throws');
    return body;
  },
};

const dataIsRight = always<string>('data is right', (world) => {
  const node = world.nodes.find((name) => ['loses', 'repeats'].includes(world.state(name) ?? ''));
  if (node === undefined) return true;
  return { seen: world.state(node) === 'loses' ? `${node} loses data` : `${node} repeats data` };
});
const nobodyWaits = always('nobody waits', (world) =>
  world.nodes.every((name) => world.state(name) !== 'waits'),
);

function systemWith(accept: unknown) {
  return defineSystem({
    nodes: Object.fromEntries(NAMES.map((name) => [name, member])),
    properties: [dataIsRight, nobodyWaits],
    faults: 'none',
    accept,
  });
}

const entriesOf = (bugs: readonly Bug[]) => bugs.map((bug) => ({ failure: SIGNATURE[bug], reason: 'known' }));

/** Runs the bugs one after another. Each ends before the next begins. */
function resultOf(bugs: History, accepted: readonly Bug[], more = {}) {
  const system = systemWith(entriesOf(accepted));
  const requests = bugs.flatMap(([node, bug], at) =>
    [bug, bug, 'works'].map((body, step) => ({ at: 1000 * (1 + 3 * at + step), node, body })),
  );
  return run({ ...system.build({ ...system.generate(1), plan: { faults: [], requests } }), ...more });
}

testExcuse(ACCEPTED_FAILURE, {
  alone: () => resultOf([['ann', 'loses']], ['loses']),
  withBug: () =>
    resultOf(
      [
        ['ann', 'loses'],
        ['ann', 'repeats'],
      ],
      ['loses'],
    ),
});

const histories = fc.array(fc.tuple(fc.constantFrom(...NAMES), fc.constantFrom(...BUGS)), { maxLength: 5 });

/** Returns the bugs that a run accepts, the bug that fails it, and whether it ends at an accepted one. */
function oracle(history: History, accepted: readonly Bug[]) {
  const bugs = history.map(([, bug]) => bug);
  const last = bugs.findIndex((bug) => bug === 'throws' || !accepted.includes(bug));
  const reached = last === -1 ? bugs : bugs.slice(0, last + 1);
  const met = accepted.filter((bug) => reached.includes(bug));
  return { met, failing: reached.find((bug) => !accepted.includes(bug)), isCutShort: met.includes('throws') };
}

it('a run fails at its first violation that is not accepted, whichever node has it', async () => {
  await fc.assert(
    fc.property(histories, fc.subarray([...BUGS]), (history, accepted) => {
      const { met, failing } = oracle(history, accepted);
      const result = resultOf(history, accepted);
      const occurred = result.accepted.filter(({ first }) => first !== undefined);
      expect(result.violation && signatureOf(result.violation)).toBe(
        failing === undefined ? null : SIGNATURE[failing],
      );
      expect(occurred.map(({ failure }) => failure)).toEqual(met.map((bug) => SIGNATURE[bug]));
    }),
    { seed: 1, numRuns: 80 },
  );
});

it('a property has not held in a run that has its accepted failure, or that ends at one', async () => {
  await fc.assert(
    fc.property(histories, (history) => {
      const { met, isCutShort } = oracle(history, BUGS);
      const held = resultOf(history, BUGS).properties.filter(({ status }) => status === 'held');
      const expected = ['no-crash', 'no-storm', 'data-is-right', 'nobody-waits'].filter(
        (id) => !isCutShort && !met.some((bug) => PROPERTY[bug] === id),
      );
      expect(held.map(({ id }) => id)).toEqual(expected);
    }),
    { seed: 2, numRuns: 40 },
  );
});

it('a later violation names the accepted failure, which may be its cause', () => {
  const { violation } = resultOf(
    [
      ['bob', 'loses'],
      ['cat', 'waits'],
    ],
    ['loses'],
  );
  expect(violation.clues).toEqual([
    { label: 'accepted', lines: ['an accepted failure came first, at 0:00.001000: bob loses data'] },
  ]);
});

const STALL = 'recovers | all | It is stuck.';

/** Runs the bugs as `resultOf` does. A property moves the clocks during the first one, to end a stall. */
function resultWithJump(bugs: History, accept: readonly object[]) {
  const violation = { node: null, message: 'It is stuck.', expected: '', seen: '' };
  const jumping = {
    name: 'recovers',
    properties: [{ id: 'recovers', sentence: 'It recovers.', requirements: [], kind: 'eventually' }],
    monitor(_view: unknown, report: Reporter) {
      report.wakeAt(1500);
      const stall = { property: 'recovers', violation };
      return { onWake: () => report.moveClocks({ by: 1, checked: ['recovers'], stall }) };
    },
  };
  return resultOf(bugs, [], { families: [dataIsRight, jumping], accept });
}

it('an accepted failure that outlasts a jump of the clocks does not become undecided', () => {
  const { properties } = resultWithJump([['ann', 'loses']], entriesOf(['loses']));
  expect(properties.find(({ id }) => id === 'data-is-right').excused).toEqual([
    { effect: 'exempt', cause: ACCEPTED_FAILURE.cause, checks: 1 },
  ]);
});

it('a crash after a jump of the clocks ends the run even if the stall is accepted', () => {
  const { accepted, properties } = resultWithJump(
    [
      ['ann', 'waits'],
      ['ann', 'throws'],
    ],
    [{ failure: STALL, reason: 'known' }],
  );
  expect(accepted).toMatchObject([{ first: { endsRun: true } }]);
  expect(properties.filter(({ status }) => status === 'held')).toEqual([]);
});

it('the result leaves out the accepted failures of a property that is not selected', () => {
  const { accepted } = resultOf([], ['loses', 'waits'], { properties: ['nobody-waits'] });
  expect(accepted).toEqual(entriesOf(['waits']));
});

it('a run that checks no property accepts no crash', () => {
  expect(resultOf([['ann', 'throws']], ['throws'], { properties: [] }).verdict).toBe('violated');
});

it.each([
  [{ failure: SIGNATURE.loses, reason: 'known' }, 'accept must be a list of { failure, reason }'],
  [[SIGNATURE.loses], 'accept[0] must be { failure, reason }'],
  [[null], 'accept[0] must be { failure, reason }'],
  [
    [{ failure: SIGNATURE.loses }],
    'accept[0] needs a reason: say why this failure of data-is-right is accepted',
  ],
  [[{ failure: SIGNATURE.loses, reason: ' ' }], 'accept[0] needs a reason'],
  [[{ failure: SIGNATURE.loses, because: 'known' }], "accept[0] has no field 'because'"],
  [[{ failure: 'data-is-right', reason: 'known' }], 'accept[0].failure must be the signature of a failure'],
  [[{ failure: 'no-crash | n | n1 throws', reason: 'known' }], 'a signature has # for each number'],
  [entriesOf(['loses', 'loses']), 'accept[1] repeats an earlier failure'],
])('defineSystem rejects accept: %j', (accept, message) => {
  expect(() => systemWith(accept)).toThrow(message);
});

it('a run rejects an accepted failure of a property that does not exist', () => {
  const system = systemWith([{ failure: 'data-is-rigth | all | any# loses data', reason: 'known' }]);
  expect(() => system.build(system.generate(1))).toThrow(
    "accept: there is no property 'data-is-rigth'; did you mean data-is-right?",
  );
});

it('a spec that is written by hand cannot accept a failure without a reason', () => {
  expect(() => resultOf([], [], { accept: [{ failure: SIGNATURE.loses }] })).toThrow('needs a reason');
});
