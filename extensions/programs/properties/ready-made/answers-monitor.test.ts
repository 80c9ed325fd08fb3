import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { MINUTE, SECOND } from '../../../../sim/index.ts';
import { ANN, BOB, DB } from '../testing/mock-program.ts';
import { MockWorld } from '../testing/mock-world.ts';
import { answersInTheEnd } from './answers-in-the-end.ts';
import { TOO_MANY_CALLS } from '../../runtime/requests/open-calls.ts';

const [WORK, PAGE] = [{ call: 'work' }, { url: '/' }];
const [FAILED, TIMED_OUT] = [{ error: 'down\nstack' }, { error: 'no answer within 5000 ms' }];
const worldWith = (latestEnd?: number) => new MockWorld(answersInTheEnd({ at: ['ann', 'bob'] }), latestEnd);

it.each([
  [true, [FAILED, true, FAILED], 1, null],
  [true, [FAILED, { error: TOO_MANY_CALLS }], 1, null],
  [FAILED, [FAILED], 0, null],
  [true, [false, FAILED], 1, { at: 61, seen: 'work() fails: down', evidence: [1, 2, 5, 6] }],
])('compares the response %j with the final responses %j', (earlier, finals, exercised, violation) => {
  const world = worldWith().exchange(ANN, WORK, earlier).at(41);
  for (const response of finals) world.exchange(ANN, WORK, response);
  expect(world.end()).toMatchObject({ exercised, violation });
});

it('counts a call that returns, as it counts one that hangs, if no request follows the quiet period', () => {
  const hanging = worldWith();
  hanging.request(ANN, WORK);
  expect({ returns: worldWith().exchange(ANN, WORK).end(), hangs: hanging.end() }).toMatchObject({
    returns: { exercised: 1, violation: null },
    hangs: { exercised: 1, violation: { at: 60 } },
  });
});

it('gives no tick for a call that has returned only before the last fault', () => {
  expect(worldWith().exchange(ANN, WORK).emit('onFault').end().exercised).toBe(0);
});

it.each([
  [{ result: true }, undefined],
  [FAILED, 'A request that succeeded before no longer succeeds.'],
])('repeats the last listed request if it has failed, and then gets %j', (response, message) => {
  const world = worldWith(3600).exchange(ANN, WORK).exchange(ANN, WORK, FAILED);
  world.onProbe = () => response;
  expect(world.end()).toMatchObject({ undecided: [], probes: expect.arrayContaining([60]) as unknown });
  expect(world.violation?.message).toBe(message);
});

it.each<[string, (world: MockWorld) => unknown, number | undefined]>([
  ['nothing else happens', (world) => world.note(ANN, null), 60],
  ['another node stops', (world) => world.emit('onStop', BOB), 60],
  ['a later request restarts the quiet period', (world) => world.at(20).exchange(BOB, PAGE), 70],
  ['its node stops', (world) => world.emit('onStop', ANN), undefined],
  ['its program has exited', (world) => world.exit(ANN, 1).note(ANN, null).request(ANN, WORK), undefined],
  [
    'its program has restarted',
    (world) => world.exit(ANN, 1).note(ANN, { kind: 'start' }).request(ANN, WORK),
    60,
  ],
])('decides on a call without a response if %s', (_name, history, at) => {
  const world = worldWith();
  for (const node of [DB, ANN]) world.request(node, WORK);
  history(world);
  expect(world.end().violation?.at).toBe(at);
});

it.each([
  [0, [{ label: 'others', lines: ['1 request is stuck, although a later work() has succeeded'] }]],
  [1, []],
])('tells a dropped request from an outage, with %i stuck requests after a success', (more, clues) => {
  const world = worldWith();
  world.at(5).request(ANN, WORK);
  world.exchange(ANN, WORK);
  if (more > 0) world.request(ANN, WORK);
  expect(world.end().violation).toMatchObject({ expected: 'a response within 55 s', clues });
});

const halfOpen = (keepAliveIdle: number) => (world: MockWorld) => {
  world.start(ANN).connect(world.start(DB), { keepAliveIdle });
  world.start(DB);
};

it.each<[string, (world: MockWorld) => unknown, boolean]>([
  ['a backlog', (world) => (world.start(DB).lateResponseAt = 31 * SECOND), true],
  ['an old backlog', (world) => (world.start(DB).lateResponseAt = 30 * SECOND), false],
  ['a retransmission', (world) => (world.start(DB).kernel.ports.isBackingOff = true), true],
  ['a keep-alive probe', halfOpen(10 * MINUTE), true],
  ['a distant keep-alive probe', halfOpen(11 * MINUTE), false],
])('leaves a failure undecided only while the system catches up: %s', (_name, history, isUndecided) => {
  const world = worldWith().exchange(ANN, WORK);
  history(world);
  world.at(40).exchange(ANN, WORK, FAILED).end();
  expect(world.violation === null).toEqual(isUndecided);
  expect(world.undecided.length > 0).toEqual(isUndecided);
});

it.each([
  [50, 60],
  [51, undefined],
])('counts a response to an old request at %i s as progress for 10 s', (time, at) => {
  const world = worldWith();
  const respond = world.request(ANN, WORK);
  world.request(ANN, WORK);
  world.at(time);
  expect(respond(true).end().violation?.at).toBe(at);
});

it('says that the wait for a hanging request began with that request', () => {
  const world = worldWith().at(7);
  world.request(ANN, WORK);
  expect(world.end().violation).toMatchObject({ since: 7_000_000 });
});

it.each([
  [{ status: 200 }, undefined],
  [undefined, 'A request never gets a response.'],
])('repeats a failed request once if it then gets %j', (response, message) => {
  const world = worldWith(3600).exchange(ANN, PAGE).at(40).exchange(ANN, PAGE, FAILED);
  world.onProbe = () => response;
  expect(world.end().violation?.message).toEqual(message);
  expect(world.probes).toEqual([60]);
});

it.each([
  [false, 0, 10],
  [true, 0, 0],
  [true, 40, 10],
])(
  'repeats without its timeout a request that no fault explains (fault: %s, at %i s)',
  (hasFault, time, repeats) => {
    const world = worldWith(3600);
    if (hasFault) world.emit('onFault');
    world.onProbe = (request) => (
      expect(request).toEqual({ url: '/', timeout: 2 ** 31 - 1 }),
      { status: 200 }
    );
    world.note(ANN, null).at(time).exchange(ANN, PAGE, TIMED_OUT).end();
    expect(world.violation).toBeNull();
    expect(world.probes).toHaveLength(repeats);
  },
);

it.each([
  [5000, true],
  [15_000, false],
])('suggests a longer timeout than %i ms: %s', (ms, isSuggested) => {
  const world = worldWith()
    .exchange(ANN, PAGE)
    .at(40)
    .exchange(ANN, PAGE, { error: `no answer within ${ms} ms` });
  expect(world.end().violation?.remedy?.includes("timeout: '15s'")).toBe(isSuggested);
});

const brokenCalls = fc.uniqueArray(
  fc.record({
    call: fc.constantFrom('get', 'put', 'list', 'drop'),
    fate: fc.constantFrom('hangs', 'fails', 'works'),
    isAccepted: fc.boolean(),
  }),
  { selector: ({ call }) => call },
);

it('an accepted failure of one function hides no failure of another', async () => {
  await fc.assert(
    fc.property(brokenCalls, fc.constantFrom(undefined, 36_000), (calls, latestEnd) => {
      const world = worldWith(latestEnd);
      const causeOf = ({ call }: { call: string }) => `The request is ${call}().`;
      const accepted = calls.filter(({ isAccepted }) => isAccepted).map(causeOf);
      const broken = calls.filter(({ fate }) => fate !== 'works').map(causeOf);
      world.accepts = ({ cause = '' }) => accepted.includes(cause);
      world.onProbe = () => FAILED;
      for (const { call } of calls) world.exchange(ANN, { call });
      for (const { call, fate } of calls) {
        const respond = world.at(41).request(ANN, { call });
        if (fate !== 'hangs') respond(fate === 'fails' ? FAILED : { result: true });
      }
      const others = broken.filter((cause) => !accepted.includes(cause));
      expect(others.length === 0 ? [undefined] : others).toContain(world.end().violation?.cause);
      expect(world.undecided).toEqual([]);
    }),
    { seed: 1, numRuns: 60 },
  );
});

it.each([
  ['a slow server', 0, true],
  ['one that waits for a connection of its pool', 1, false],
])('advises a longer timeout only if that can help: %s', (_, waiting, isAdvised) => {
  const world = worldWith().exchange(ANN, PAGE, { status: 200 });
  const bob = world.start(BOB);
  bob.pool(bob.query(world.start(DB), 'begin'))._pendingQueue.length = waiting;
  world.onProbe = () => TIMED_OUT;
  const { violation } = world.at(41).exchange(ANN, PAGE, TIMED_OUT).end();
  expect(violation?.seen).toContain('no answer');
  expect((violation?.remedy ?? '').includes('give the request more time')).toBe(isAdvised);
});
