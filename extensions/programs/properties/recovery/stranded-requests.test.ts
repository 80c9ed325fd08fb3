import { expect, it } from 'vitest';
import { withProfile } from '../../../../sim/runs/input/workload.ts';
import { testExcuse } from '../../../../sim/testing/test-excuse.ts';
import { answersInTheEnd } from '../ready-made/answers-in-the-end.ts';
import type { AnswersOptions } from '../ready-made/answers-in-the-end.ts';
import { DECLARED_WAIT } from '../ready-made/answers-monitor.ts';
import { ANN, BOB, DB } from '../testing/mock-program.ts';
import type { MockProgram } from '../testing/mock-program.ts';
import { MockWorld } from '../testing/mock-world.ts';
import { MAY_BE_INTENDED } from './stranded-requests.ts';

const [WORK, POLL, PAGE] = [{ call: 'work' }, { call: 'poll' }, { url: '/' }];
const STUCK = 'A request is stuck until a later one arrives.';

/** A world with three idle programs, in which `work()` and `GET /` never wait without faults. */
function worldWith(options: AnswersOptions = {}) {
  const profile = { delays: [], syncing: [], promptKinds: ['work()', 'GET /'] };
  const world = new MockWorld(withProfile(answersInTheEnd(options), profile));
  const [ann, bob, db] = [ANN, BOB, DB].map((node) => world.start(node));
  return { world, ann, bob, db };
}

/** Sends a request, and responds to it after another one that comes two seconds later. */
function overtake(world: MockWorld, request: object, response: unknown = { result: true }): MockWorld {
  const respond = world.request(ANN, request);
  world.at(world.view.now / 1e6 + 2).exchange(ANN, WORK);
  return respond(response);
}

it('fails when the response comes, with the wait as it was when the later request arrived', () => {
  const { world } = worldWith();
  expect(overtake(world.emit('onFault'), WORK).violation).toMatchObject({
    message: STUCK,
    cause: 'The request is work().',
    seen: 'work() had waited for 2 s, and nothing was left that could end the wait, when a later work() arrived; only then, work() returns true',
    evidence: [5, 6, 8],
    clues: [{ label: 'waits for', lines: [expect.stringMatching(/^nothing that can end: ann /) as unknown] }],
    remedy: expect.stringContaining("answersInTheEnd({ mayWait: ['work'] })") as unknown,
  });
});

type Programs = Record<'ann' | 'bob' | 'db', MockProgram> & { readonly world: MockWorld };
const setTimer = ({ kernel }: MockProgram) => kernel.timers.pending.push({ owner: null });
const listen = ({ kernel }: MockProgram) => (kernel.ports.activity.hasListened = true);

it.each<[string, (programs: Programs) => unknown, boolean]>([
  ['has a timer', ({ ann }) => setTimer(ann), false],
  ['has a queued input', ({ ann }) => Object.assign(ann.kernel, { hasQueuedInput: true }), false],
  ['is paused', ({ world }) => (world.view.isPaused = () => true), false],
  ['has no contact with a node that has a timer', ({ bob }) => setTimer(bob), true],
  ['listens, and all nodes are idle', ({ ann }) => listen(ann), true],
  ['listens, and another node has a timer', ({ ann, bob }) => [listen(ann), setTimer(bob)], false],
  [
    'listens, and a machine is off',
    ({ ann, world }) => [listen(ann), (world.states[BOB] = undefined)],
    false,
  ],
  ['has a connection to an idle node', ({ ann, db }) => ann.connect(db), true],
  [
    'has a connection to a node with a key that expires',
    ({ ann, db }) => [ann.connect(db), db.expireAt(9)],
    false,
  ],
  [
    'has a connection that its peer has lost',
    ({ ann, db, world }) => [ann.connect(db), world.start(DB)],
    false,
  ],
  [
    'has a statement that is running',
    ({ ann, db }) => ann.query(db, 'select', { activity: 'working' }),
    false,
  ],
  [
    'awaits the response of a server that cannot be inspected',
    ({ ann, db }) => ann.connect(Object.assign(db, { loader: null }), { awaitsResponse: true }),
    false,
  ],
])('decides whether a call is stranded if its program %s', (_name, prepare, isStranded) => {
  const programs = worldWith();
  prepare(programs);
  const { violation } = overtake(programs.world.emit('onFault'), WORK);
  expect(violation?.message).toBe(isStranded ? STUCK : undefined);
});

it.each([
  [{ status: 200 }, STUCK],
  [{ error: 'no answer within 5000 ms' }, undefined],
])('decides on a stranded HTTP request that ends with %j', (response, message) => {
  const { world } = worldWith();
  expect(overtake(world.emit('onFault'), PAGE, response).violation?.message).toBe(message);
});

it('does not fail for a kind that has been stranded before the first fault of this run', () => {
  const { world } = worldWith();
  overtake(overtake(world, WORK).emit('onFault'), WORK);
  expect(world).toMatchObject({ violation: null, causes: [MAY_BE_INTENDED.cause, MAY_BE_INTENDED.cause] });
});

const afterPoll = (): MockWorld => overtake(worldWith().world.emit('onFault'), POLL);

testExcuse(MAY_BE_INTENDED, { alone: afterPoll, withBug: () => overtake(afterPoll(), WORK) });

/** The poll succeeds once, and one that is sent among the final requests gets this response, or none. */
function withDeclaredPoll(response?: unknown): MockWorld {
  const { world } = worldWith({ mayWait: ['poll'] });
  const respond = overtake(world.emit('onFault'), POLL).at(45).request(ANN, POLL);
  return response === undefined ? world : respond(response);
}

testExcuse(DECLARED_WAIT, {
  alone: () => withDeclaredPoll().end(),
  withBug: () => {
    const world = withDeclaredPoll();
    world.request(ANN, WORK);
    return world.end();
  },
});

it('still fails for a declared wait that only gets errors after the faults', () => {
  expect(withDeclaredPoll({ error: 'down' }).end().violation?.seen).toBe('poll() fails: down');
});

it.each([
  ['poll', 0],
  ['work', 1],
])(
  'warns of a declared %s() that never returns only if it does not wait without faults',
  (call, warnings) => {
    const { world } = worldWith({ mayWait: [call] });
    world.emit('onFault').request(ANN, { call });
    expect(world.end().violation).toBeNull();
    expect(world.claims).toHaveLength(warnings);
  },
);

it('accepts the timeouts of a declared route', () => {
  const { world } = worldWith({ mayWait: ['GET /'] });
  world
    .exchange(ANN, PAGE, { status: 200 })
    .at(45)
    .exchange(ANN, PAGE, { error: 'no answer within 5000 ms' });
  expect(world.end()).toMatchObject({ violation: null, probes: [], causes: [DECLARED_WAIT.cause] });
});

it.each(['poll', [1]])('refuses mayWait: %j', (mayWait) => {
  expect(() => answersInTheEnd({ mayWait })).toThrow('mayWait must be a list of names');
});
