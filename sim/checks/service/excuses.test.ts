import { expect, it } from 'vitest';
import { SECOND } from '../../primitives/clock/micros.ts';
import type { Fault } from '../../primitives/plan/fault-plan.ts';
import type { PropertyFamily } from '../property/property.ts';
import { payloadOf } from '../../testing/scripted-process.ts';
import type { ScriptPayload, ScriptTypes } from '../../testing/scripted-process.ts';
import { runScripted } from '../../testing/scripted-run.ts';
import { testExcuse } from '../../testing/test-excuse.ts';
import { RULED_OUT } from '../../world/property-checker.ts';
import { objectiveFamily } from './objective-family.ts';
import { DURING_STARTUP, LONG_STARTUP } from './objective-report.ts';
import type { Objectives } from './objectives.ts';
import { STILL_OPEN } from './open-intervals.ts';

const NEVER = 1000;

/** A request's time and its latency, in seconds. */
type Call = [at: number, latency: number];

/** Gives each call to a node of its own, in a run of 60 s in which the node z is cut off from 20 s to 30 s. */
function resultOf(objectives: Objectives, calls: Call[], ...families: PropertyFamily<ScriptTypes>[]) {
  return resultWith(
    [[20 * SECOND, { kind: 'isolate', node: 'z', for: 10 * SECOND }]],
    objectives,
    calls,
    families,
  );
}

function resultWith(
  faults: [number, Fault][],
  objectives: Objectives,
  calls: Call[],
  families: PropertyFamily<ScriptTypes>[] = [],
) {
  const members = 'abcdz'.split('');
  const requests = calls.map(([at, latency], node) => ({
    at: at * SECOND,
    node: members[node] ?? '',
    body: payloadOf('served', latency * SECOND),
  }));
  const terms = { asks: () => '', isServed: ({ word }: ScriptPayload) => word === 'served' };
  const ids: number[] = [];
  return runScripted({
    members,
    requests,
    chaos: 60 * SECOND,
    faults,
    families: [...families, objectiveFamily(objectives, terms, requests)],
    script: {
      timers: ['done'],
      input(input, out, { self, received }) {
        if (input.kind === 'request') {
          ids[self] = input.id;
          out.setTimer(0, input.body.n, input.body.n);
        } else for (const body of received) out.respond(ids[self] ?? 0, body);
      },
    },
  }).result;
}

/** Measures one completed interval of a second, and one that is open at the end. */
const measuring = (openMs: number): PropertyFamily<ScriptTypes> => ({
  name: 'failover',
  properties: [],
  isAlwaysOn: true,
  monitor: (_view, report) => ({
    onEnd() {
      report.measure('failoverMs', 1000);
      report.measureOpen?.('failoverMs', openMs);
    },
  }),
});

const FIRST: Call = [0, 0.01];
const FAILOVER = { measures: { failoverMs: { max: 20 * SECOND } } };

testExcuse(DURING_STARTUP, {
  alone: () =>
    resultOf({ p99: SECOND }, [
      [0, 5],
      [10, 0.1],
    ]),
  withBug: () =>
    resultOf({ p99: SECOND }, [
      [0, 5],
      [10, 0.1],
      [12, 2],
    ]),
});

testExcuse(STILL_OPEN, {
  alone: () => resultOf(FAILOVER, [], measuring(5000)),
  withBug: () => resultOf(FAILOVER, [], measuring(76_000)),
});

it.each<Objectives>([{ outage: 50 * SECOND }, { recovery: 50 * SECOND }, { p99: 50 * SECOND }])(
  'a service that is still down at the end does not meet %j',
  (objectives) => {
    const { violation, properties } = resultOf(objectives, [FIRST, [25, NEVER]]);
    expect(violation).toBeNull();
    expect(properties.at(-1)?.undecided).toContain('at the end of the run');
  },
);

it.each<Objectives>([{ outage: 50 * SECOND }, { recovery: 50 * SECOND }, { p99: 50 * SECOND }])(
  'a request that is in flight at the end does not keep a service from meeting %j',
  (objectives) => {
    const { properties } = resultOf(objectives, [FIRST, [31, 0.01], [59.9, NEVER]]);
    expect(properties.at(-1)?.status).toBe('held');
  },
);

it('an open interval does not miss a lower limit', () => {
  const { violation, properties } = resultOf(
    { measures: { failoverMs: { min: SECOND } } },
    [],
    measuring(10),
  );
  expect(violation).toBeNull();
  expect(properties.at(-1)?.undecided).toBeDefined();
});

const LATE_START: Call[] = [
  [35, 5],
  [45, 0.1],
];

testExcuse(LONG_STARTUP, {
  alone: () => afterLongStartup({ p99: SECOND }),
  withBug: () => afterLongStartup({ p99: SECOND }, [50, 2]),
});

function afterLongStartup(objectives: Objectives, ...calls: Call[]) {
  return resultWith([], objectives, [...LATE_START, ...calls]);
}

it.each([
  ['a fault has delayed it', () => resultOf({ p99: SECOND }, LATE_START)],
  ['an objective limits it', () => afterLongStartup({ p99: SECOND, outage: 20 * SECOND })],
])('a long startup is exempt if %s', (_, run) => {
  expect(run().properties.at(-1)).toMatchObject({
    status: 'held',
    excused: [{ cause: DURING_STARTUP.cause }],
  });
});

it('requests that have hung for some seconds at the end keep a service from meeting `served`', () => {
  const undecidedWith = (at: number) =>
    resultOf({ served: 0.9 }, [FIRST, [at, NEVER]]).properties.at(-1)?.undecided;
  expect(undecidedWith(55)).toContain(STILL_OPEN.cause);
  expect(undecidedWith(59.9)).toBeUndefined();
});

/** A promise that the settings rule out. It shares the run with an objective. */
const ruledOut: PropertyFamily<ScriptTypes> = {
  name: 'in-time',
  properties: [{ id: 'in-time', sentence: '', requirements: [], kind: 'always' }],
  monitor: (_view, report) => (report.exempt?.('in-time', 'loss 5 %'), {}),
};

testExcuse(RULED_OUT, {
  alone: () => resultOf({ p99: SECOND }, [FIRST], ruledOut),
  withBug: () => resultOf({ p99: SECOND }, [FIRST, [10, 2]], ruledOut),
});
