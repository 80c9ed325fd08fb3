import { describe, expect, it } from 'vitest';
import { HiddenState } from '../../../../sim/index.ts';
import { ANN, BOB, DB } from '../testing/mock-program.ts';
import { MockWorld } from '../testing/mock-world.ts';
import { converges } from './converges.ts';

describe('with reads', () => {
  const set = (key: string) => ({ call: 'set', with: [key, 'v'] });
  const GET = { call: 'get', with: ['k'] };
  const worldWith = (latestEnd?: number) =>
    new MockWorld(converges({ write: 'set', read: 'get' }), latestEnd);

  it.each([
    [{ result: { a: 1, b: 2 } }, { result: { b: 2, a: 1 } }, 1, undefined],
    [{ result: 1 }, { status: 500, body: 2 }, 0, undefined],
    [{ status: 404 }, { status: 404 }, 0, undefined],
    [{ result: 1 }, { status: 404 }, 1, 'at ann, get("k") returns 1; at bob, get("k") gets 404 nothing'],
  ])('compares %j with %j', (first, second, exercised, seen) => {
    const world = worldWith().exchange(ANN, set('k')).exchange(DB, GET, 'early').at(40);
    world.exchange(ANN, GET, first).exchange(ANN, GET, second).exchange(BOB, GET, second);
    expect(world.exercised).toEqual(exercised);
    expect(world.violation?.seen).toEqual(seen);
  });

  it.each([
    ['a refused write', 0, set('k'), false],
    ['another request', 0, { call: 'other' }, true],
    ['a recent write', 11, set('k'), true],
  ])('is not exercised after only %s', (_name, time, request, response) => {
    expect(
      worldWith().at(time).exchange(ANN, request, response).at(40).exchange(ANN, GET).exchange(BOB, GET)
        .exercised,
    ).toBe(0);
  });

  it.each([
    [set('other'), false],
    [{ call: 'other' }, false],
    [set('k'), true],
  ])('waits for agreement, which must not come from %j', (request, isViolated) => {
    const world = worldWith(3600).at(40);
    world.onProbe = () => 3;
    world.exchange(ANN, GET, 1).exchange(BOB, GET, 2).exchange(ANN, request);
    expect(world.end().violation !== null).toBe(isViolated);
  });

  it('needs no write, but a write needs a read', () => {
    const read = { call: 'get', with: [] };
    expect(
      new MockWorld(converges({ read: 'get' })).at(40).exchange(ANN, read).exchange(BOB, read).exercised,
    ).toBe(1);
    expect(() => converges({ write: 'set' })).toThrow('write needs a read');
  });
});

describe('with states', () => {
  it.each([
    [[[1], [1], [2]], undefined, 1, { at: 45, node: DB, others: [ANN], seen: 'ann has [1]; db has [2]' }],
    [[[1], [1], [2]], ['ann', 'bob'], 1, null],
    [[[1], undefined, new HiddenState()], undefined, 0, null],
  ])('compares %j at %j, 30 s after the last request of the workload', (states, at, exercised, violation) => {
    const world = new MockWorld(converges({ at }));
    world.states.push(...states);
    world.at(15).exchange(ANN, {}).at(20).request(ANN, {}, BOB);
    expect(world.end()).toMatchObject({ exercised, violation });
  });

  it('waits for a slow node, and refuses an unknown one', () => {
    const world = new MockWorld(converges(), 3600);
    world.states.push(1, 2);
    world.at(200).states[1] = 1;
    expect(world.end().violation).toBeNull();
    expect(() => new MockWorld(converges({ at: ['ann', 'eve'] }))).toThrow("names 'eve'");
  });
});
