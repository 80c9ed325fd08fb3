import { expect, it } from 'vitest';
import { ANN, BOB, DB } from '../testing/mock-program.ts';
import { MockWorld } from '../testing/mock-world.ts';
import { confirmedIsKept } from './confirmed-is-kept.ts';

const set = (value: string, key = 'k') => ({ call: 'set', with: [key, value] });
const GET = { call: 'get', with: ['k'] };
const worldWith = (options = {}, latestEnd?: number) =>
  new MockWorld(confirmedIsKept({ write: 'set', read: 'get', ...options }), latestEnd);

const inTurn = (first: unknown, second: unknown) => (world: MockWorld) =>
  world.exchange(ANN, set('a'), first).exchange(BOB, set('b'), second);
const overlapping = (node: number) => (world: MockWorld) => {
  for (const respond of [world.request(ANN, set('a')), world.request(node, set('b'))]) respond({});
};

it.each<[string, (world: MockWorld) => unknown, string, boolean?]>([
  ['two writes in turn', inTurn({}, { status: 299 }), 'b'],
  ['a failed write, which may take effect late', inTurn({ error: 'lost' }, {}), 'a b'],
  ['a redirected second write', inTurn({}, { status: 300 }), 'a b'],
  ['only refused writes', inTurn({ result: false }, false), 'a b none'],
  ['overlapping writes', overlapping(ANN), 'a b'],
  ['overlapping writes in order', overlapping(ANN), 'b', true],
  ['overlapping writes of two nodes in order', overlapping(BOB), 'a b', true],
  ['a write of another key', (world) => world.exchange(ANN, set('a')).exchange(ANN, set('b', 'other')), 'a'],
  ['a write by another node', (world) => world.request(ANN, set('a'), BOB)({}), 'a b none'],
  [
    'a power loss without any sync',
    (world) => world.exchange(ANN, set('a')).note(ANN, { kind: 'lost' }),
    'a',
  ],
  [
    'a power loss before the write',
    (world) => world.note(ANN, { kind: 'lost' }).exchange(ANN, set('a')).note(ANN, null),
    'a',
  ],
  ['a write less than 30 s ago', (world) => world.at(11).exchange(ANN, set('a')), 'a b none'],
])('accepts the possible final values after %s', (_name, history, accepted, inOrder = false) => {
  const passes = (value: string): boolean => {
    const world = worldWith({ inOrder });
    history(world);
    return world.at(40).exchange(ANN, GET, { result: { value } }).end().violation === null;
  };
  expect(['a', 'b', 'none'].filter(passes).join(' ')).toBe(accepted);
});

it.each(['fsync', 'fsync-done'])(
  'reports a write that is lost after %s, with the events that explain it',
  (kind) => {
    const world = worldWith().exit(ANN, 1).exchange(ANN, set('a')).exchange(BOB, set('b-c--'));
    world.note(BOB, { kind }).exit(BOB, 1).note(BOB, { kind: 'lost' });
    expect(world.at(40).exchange(ANN, GET, { result: 'a' }).violation).toEqual({
      id: 'confirmed-is-kept',
      at: 40,
      clues: [
        {
          label: 'conflict',
          lines: [
            '0:00.000–0:00.000 ann: set("k", "a") returns true',
            '0:00.000–0:00.000 bob: set("k", "b-c--") returns true',
            '0:40.000–0:40.000 ann: get("k") returns "a"',
          ],
        },
      ],
      node: ANN,
      others: [BOB],
      message: 'An acknowledged write is lost.',
      expected: 'b-c, since set("k", "b-c--") was acknowledged 0 ms before a power loss',
      seen: 'get("k") returns "a"',
      subject: ['k', 'b-c'],
      evidence: [2, 3, 4, 5, 9, 10, 7, 8],
      remedy: expect.stringContaining("mayLose: '1s'") as string,
    });
  },
);

it('checks a read without a key against all keys', () => {
  const world = worldWith({ read: { call: 'all' } })
    .exchange(ANN, set('a'))
    .exchange(ANN, set('b', 'other'))
    .at(40);
  expect(world.exchange(ANN, { call: 'all' }, ['a', 'b'].join())).toMatchObject({
    violation: null,
    exercised: 2,
  });
  expect(world.exchange(ANN, { call: 'all' }, 'a').violation).not.toHaveProperty('remedy');
});

it('gives a read 20 s, and ignores the writes that overlap it', () => {
  const world = worldWith().exchange(ANN, set('a')).at(40);
  const respond = world.request(ANN, GET);
  world.at(45).request(ANN, GET);
  world.exchange(ANN, set('b'));
  respond({ result: 'a' });
  expect(world.end().violation).toMatchObject({
    at: 65,
    others: [],
    message: 'An acknowledged write cannot be read.',
    seen: 'get("k") gets no response',
    evidence: [1, 2, 4],
  });
});

it.each([
  [{ result: 'a' }, undefined],
  [{ result: null }, 'An acknowledged write is lost.'],
  [{ status: 500, body: 'a' }, 'An acknowledged write cannot be read.'],
])('repeats a failed read, which then gets %j', (response, message) => {
  const world = worldWith({}, 3600).exchange(ANN, set('a')).at(40);
  world.onProbe = () => response;
  expect(world.exchange(ANN, GET, { error: 'down' }).end().violation?.message).toBe(message);
});

it.each([false, true])(
  'accepts a value that returns after an expiry, unless it was written again (%s)',
  (isRewritten) => {
    const world = worldWith({}, 3600).exchange(ANN, set('a')).at(40);
    world.start(DB).expireAt(60);
    world.onProbe = () => ({ result: 'a' });
    world.exchange(ANN, GET, { result: null });
    if (isRewritten) world.exchange(ANN, set('a'));
    expect(world.end().violation !== null).toBe(isRewritten);
  },
);

it.each([
  [
    50,
    'a, since set("k", "a") was acknowledged',
    'A later write may have destroyed the value: set("k", "b") fails: ENOSPC',
  ],
  [5, 'a, since set("k", "a") was acknowledged 5 s before a power loss', 'The store never syncs'],
])(
  'blames a failed rewrite for a lost value, unless a power loss after %i s explains it',
  (seconds, expected, remedy) => {
    const world = worldWith({ mayLose: '1s' })
      .exchange(ANN, set('a'))
      .exchange(ANN, set('b'), { error: 'ENOSPC' })
      .at(seconds)
      .note(ANN, { kind: 'lost', fileSystems: [] });
    const { violation } = world.at(90).exchange(ANN, GET, { result: '' }).end();
    expect(violation?.expected).toBe(expected);
    expect(violation?.remedy).toContain(remedy);
  },
);
