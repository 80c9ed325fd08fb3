import { expect, it } from 'vitest';
import { MINUTE, SECOND } from '../../primitives/clock/micros.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';
import { always } from '../../checks/invariants/always.ts';
import { defineSystem } from '../../system/define-system.ts';
import { scriptedProcess } from '../../testing/scripted-process.ts';
import { validateConsensus } from '../declaration.ts';
import { OPERATION_KINDS, plannedOperation } from '../operations.ts';
import type { PlannedOperation } from '../operations.ts';
import { BY_NAME, runCluster } from '../testing/scripted-cluster.ts';

const operations = Object.fromEntries(
  OPERATION_KINDS.map((kind) => [kind, (...names: string[]) => ({ names })]),
);
const consensus = {
  ...BY_NAME,
  configuration: (state: { configuration: null }) => state.configuration,
  operations,
};

function inputsOf(parts = {}, chaos?: number) {
  const member = scriptedProcess({});
  const system = defineSystem({ nodes: { a: member, b: member, c: member }, consensus, ...parts });
  return Array.from({ length: 100 }, (_, seed) => system.generate(seed, chaos));
}

const kindsIn = (...inputs: SystemInput[]) =>
  new Set(
    inputs.flatMap(({ plan }) => plan.requests.map(({ body }) => (body as PlannedOperation)['@operation'])),
  );
const stepsIn = (inputs: SystemInput[]) => inputs.flatMap(({ acceptanceSteps }) => acceptanceSteps);

it('seeds use every declared operation, and no other', () => {
  const few = { ...consensus, operations: { remove: operations.remove } };

  expect(kindsIn(...inputsOf())).toEqual(new Set(OPERATION_KINDS));
  expect(kindsIn(...inputsOf({ consensus: few }))).toEqual(new Set(['remove']));
});

it('many seeds use one kind of operation, and end their faults early', () => {
  const narrow = inputsOf().filter((input) => kindsIn(input).size === 1 && input.span.chaos < MINUTE);

  expect(narrow.length).toBeGreaterThan(20);
});

it('a duration that the user asks for stays', () => {
  expect(new Set(inputsOf({}, 50 * SECOND).map(({ span }) => span.chaos))).toEqual(new Set([50 * SECOND]));
});

it.each([{ faults: [] }, { generate: () => ({ faults: [] }) }])(
  'a system without faults gets none: %o',
  (parts) => {
    const inputs = inputsOf(parts);

    expect(inputs.flatMap(({ plan }) => plan.faults)).toEqual([]);
    expect(
      stepsIn(inputs).filter((step) => ['failover', 'stayAway', 'conflictingLogs'].includes(step)),
    ).toEqual([]);
  },
);

it('a generator of requests keeps the operations and the failovers', () => {
  const inputs = inputsOf({ generate: () => ({ requests: [] }) });

  expect(kindsIn(...inputs)).toEqual(new Set(OPERATION_KINDS));
  expect(stepsIn(inputs)).toContain('failover');
});

it.each([
  [2, 'remove', '@leader', ['a']],
  [2, 'remove', '@follower', ['b']],
  [2, 'remove', '@absent', ['c']],
  [2, 'promote', '@learner', ['d']],
  [2, 'replace', 'b', ['b', 'e']],
  [2, 'rejoin', '@removed', undefined],
  [6, 'rejoin', '@removed', ['b']],
  [6, 'addVoter', '@spare', ['e']],
  [6, 'remove', '@leader', undefined],
])('at %i s, %s %s has the arguments %j', (second, kind, member, expected) => {
  let sent: unknown;
  const leader = {
    0: { role: 'leader', configuration: { voters: ['a', 'b', 'c'], learners: ['d'] } },
    5: { configuration: { voters: ['a'] } },
  };
  runCluster([leader, {}, {}, {}, {}], {
    consensus,
    faults: [{ at: SECOND, fault: { kind: 'isolate', node: 'c' } }],
    requests: [{ at: second * SECOND, node: '@leader', body: plannedOperation(kind, member) }],
    properties: [
      {
        ...always('spies', () => true),
        monitor: (view: { now: number }) => ({
          onRequest: (_node, _id, body: { names: string[] }) =>
            view.now === second * SECOND && (sent = body.names),
        }),
      },
    ],
    only: ['spies'],
  });

  expect(sent).toEqual(expected);
});

it.each([
  [{ electionTimeout: 300 }, 'in microseconds'],
  [{ electionTimeout: '5us' }, 'in microseconds'],
  [{ write: {} }, 'write must be a function'],
  [{ operations: [] }, 'operations must be an object'],
  [{ operations: { add: operations.remove } }, "no operation 'add'"],
  [{ operations: { remove: {} } }, 'remove must be a function'],
  [{ configuration: undefined }, 'addVoter needs consensus.configuration'],
])('the declaration %j is refused', (fields, message) => {
  expect(validateConsensus({ ...consensus, ...fields })).toContain(message);
});

it('an operation that returns no request is a mistake in the declaration', () => {
  const broken = { ...BY_NAME, operations: { snapshot: () => undefined } };
  const requests = [{ at: SECOND, node: 'a', body: plannedOperation('snapshot') }];

  expect(() => runCluster([{}], { consensus: broken, requests })).toThrow(
    'consensus.operations.snapshot: must return',
  );
});
