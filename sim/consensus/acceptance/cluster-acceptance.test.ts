import { expect, it } from 'vitest';
import { SECOND } from '../../primitives/clock/micros.ts';
import { defineSystem } from '../../system/define-system.ts';
import { testExcuse } from '../../testing/test-excuse.ts';
import { createWorld, run } from '../../world/run.ts';
import type { RunResult } from '../../world/spec/run-spec.ts';
import { NO_STABLE_LEADER } from '../properties/skipped-steps.ts';
import { BY_NAME, runCluster } from '../testing/scripted-cluster.ts';
import type { Circumstances } from '../testing/scripted-cluster.ts';
import { BASIC, namesOf, smallRaft } from '../testing/small-raft.ts';
import type { RaftBug } from '../testing/small-raft.ts';

const NAMES = namesOf(3);
const WRITE = { kind: 'write' };
const EARLIER_WRITES = [2, 2.5, 3].map((second) => ({ at: second * SECOND, node: '@leader', body: WRITE }));

interface Options extends Pick<Circumstances, 'faults' | 'requests' | 'properties'> {
  readonly bug?: RaftBug;
  readonly declared?: object;
}

/** Returns the run of a small Raft that has 4 s without generated faults, and then these steps. */
function specOf(
  acceptanceSteps: string[],
  { bug, requests = EARLIER_WRITES, faults = [], declared, properties }: Options = {},
) {
  const system = defineSystem({
    nodes: Object.fromEntries(NAMES.map((name) => [name, smallRaft(3, bug)])),
    requests: Object.fromEntries(NAMES.map((name) => [name, [WRITE]])),
    network: { latency: '5ms', loss: 0 },
    consensus: { ...BASIC, electionTimeout: SECOND, ...declared },
    duration: 4 * SECOND,
    recovery: SECOND,
    properties,
  });
  return system.build({ ...system.generate(4), plan: { faults, requests }, acceptanceSteps }, true);
}

const commitsIn = ({ properties }: RunResult) => properties.find(({ id }) => id === 'leader-commits-again');

it('a correct cluster commits before, during and after a failover', () => {
  expect(commitsIn(run(specOf(['failover'])))).toMatchObject({ status: 'held', exercised: 3 });
});

it.each([
  ['commit', undefined],
  ['stayAway', 'leader-returns'],
  ['failover', 'leader-returns'],
])('if elections need every vote, the step %s violates %s', (step, property) => {
  const faults = [{ at: 3.5 * SECOND, fault: { kind: 'crash', node: '@leader' } }];

  expect(run(specOf([step], { bug: 'needs-every-vote', faults })).violation?.property).toBe(property);
});

it('a correct cluster commits before, without its leader, with conflicting logs, and afterwards', () => {
  expect(commitsIn(run(specOf(['conflictingLogs'])))).toMatchObject({ status: 'held', exercised: 4 });
});

it.each([
  ['refuses-shorter-log', 'failover', undefined],
  ['refuses-shorter-log', 'conflictingLogs', 'leader-returns'],
  ['ignores-last-term', 'failover', undefined],
  ['ignores-last-term', 'conflictingLogs', 'equal-entries'],
])('with the bug %s, the step %s violates %s', (bug, step, property) => {
  expect(run(specOf([step], { bug })).violation?.property).toBe(property);
});

it('conflictingLogs cuts nobody off if no request is known to add an entry', () => {
  expect(run(specOf(['conflictingLogs'], { requests: [] })).counts.faults).toEqual({});
});

it('a leader that commits nothing fails, with its response', () => {
  expect(run(specOf(['failover'], { bug: 'successor-refuses' })).violation).toMatchObject({
    property: 'leader-commits-again',
    seen: expect.stringContaining('the last response is "refused"') as unknown,
  });
});

it.each([
  ['no request has advanced `applied`', []],
  ['other requests may have advanced it', EARLIER_WRITES.map((each) => ({ ...each, body: 'other' }))],
])('no commit is required if %s', (_name, requests) => {
  expect(commitsIn(run(specOf(['commit'], { requests })))).toMatchObject({
    status: 'not-exercised',
    isWaived: true,
  });
});

it('a declared write must commit without any earlier request', () => {
  const declared = { write: (serial: number) => ({ serial }) };

  expect(commitsIn(run(specOf(['commit'], { requests: [], declared }))).status).toBe('held');
});

it.each(['transfer', 'stepDown'])('a %s without an effect fails', (kind) => {
  const declared = { operations: { [kind]: () => WRITE } };

  expect(run(specOf([kind], { declared })).violation.property).toBe('operations-succeed');
});

it("a system's own liveness property gets a quiet recovery before and after the phase", () => {
  const times: number[] = [];
  const own = {
    name: 'own',
    properties: [{ id: 'own', sentence: '', requirements: [], kind: 'eventually' }],
    monitor: (view: { now: number }) => ({ onFault: () => times.push(view.now) }),
  };
  const { virtualMicros } = run(specOf(['failover'], { properties: [own] }));

  expect(times[0]).toBeGreaterThanOrEqual(5 * SECOND);
  expect(virtualMicros - times.at(-1)).toBeGreaterThanOrEqual(SECOND);
});

it('a prolonged run says what it waits for', () => {
  const world = createWorld(specOf(['failover'], { bug: 'successor-refuses' }));
  while (world.view.now < 15 * SECOND) world.step();

  expect(world.waitingFor).toBe('the commit of a new request');
});

/** A cluster with two bugs: a new leader refuses all writes, and a transfer has no effect. */
const twoBugs = () =>
  specOf(['failover', 'transfer'], {
    bug: 'successor-refuses',
    declared: { operations: { transfer: () => WRITE } },
  });

it('the steps after a missed goal take place if its property is not checked', () => {
  const { violation } = run({ ...twoBugs(), properties: ['operations-succeed'] });

  expect(violation.property).toBe('operations-succeed');
});

it('up to a missed goal, a run is the same whether or not its property is checked', () => {
  const checked = run(twoBugs());
  const world = createWorld({ ...twoBugs(), properties: ['equal-entries'] });
  while (world.view.events < checked.events && world.step());

  expect(checked.violation.property).toBe('leader-commits-again');
  expect(world.result().hash).toBe(checked.hash);
});

/** Runs members that never elect a leader, without checking that they do. */
const withoutLeader = (timelines: object[], only: string[]) =>
  runCluster(timelines, {
    consensus: {
      ...BY_NAME,
      electionTimeout: SECOND,
      write: () => WRITE,
      operations: { stepDown: () => WRITE },
    },
    steps: ['stepDown'],
    only,
  });
const applies = (command: string) => ({ 40: { applied: { index: 1, command } } });

testExcuse(NO_STABLE_LEADER, {
  alone: () => withoutLeader([{}, {}, {}], ['leader-commits-again', 'equal-entries']),
  withBug: () => withoutLeader([applies('x'), applies('y'), {}], ['leader-commits-again', 'equal-entries']),
});

it('an operation that is skipped for lack of a leader is undecided', () => {
  const { properties } = withoutLeader([{}, {}, {}], ['operations-succeed']);

  expect(properties.find(({ id }) => id === 'operations-succeed').undecided).toBe(NO_STABLE_LEADER.cause);
});
