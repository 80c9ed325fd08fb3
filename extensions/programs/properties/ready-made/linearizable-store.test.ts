import { expect, it } from 'vitest';
import { SECOND, streams } from '../../../../sim/index.ts';
import { ABANDONED } from '../../runtime/requests/abandon.ts';
import { TOO_MANY_CALLS } from '../../runtime/requests/open-calls.ts';
import { ANN, BOB } from '../testing/mock-program.ts';
import { MockWorld } from '../testing/mock-world.ts';
import { linearizableStore } from './linearizable-store.ts';

const store = linearizableStore({ write: 'set', read: 'get' });
const set = (value: string) => ({ call: 'set', with: ['key1001', value] });
const GET = { call: 'get', with: ['key1001'] };

/** A world in which `value1` has been acknowledged, and the write of `value2` has got this response. */
const afterWrites = (response: unknown = { result: true }): MockWorld =>
  new MockWorld(store).exchange(ANN, set('value1')).exchange(ANN, set('value2'), response);

it('is violated by a stale read, and cites the write that it misses', () => {
  expect(afterWrites().exchange(BOB, GET, { result: 'value1' }).violation).toMatchObject({
    node: BOB,
    others: [ANN],
    expected: 'nothing older than set("key1001", "value2")',
    seen: 'get("key1001") returns "value1"',
  });
});

it.each([
  [{ status: 200, body: { item: 'value2' } }, 'holds'],
  [{ status: 200, body: 'OK\nvalue2' }, 'holds'],
  [{ status: 404 }, 'is violated'],
  [{ result: null }, 'is violated'],
  [{ status: 421, body: 'not the leader' }, 'is not exercised'],
  [{ error: 'ECONNREFUSED' }, 'is not exercised'],
  [{ result: 'value9' }, 'is violated'],
])('with the response %j to a read, it %s', (response, verdict) => {
  const { violation, exercised } = afterWrites().exchange(BOB, GET, response);

  expect(violation !== null ? 'is violated' : exercised > 0 ? 'holds' : 'is not exercised').toBe(verdict);
});

it('lets a failed write take effect late, but not be undone', () => {
  const world = afterWrites({ status: 503 });
  for (const result of ['value1', 'value2']) world.exchange(BOB, GET, { result });

  expect(world.violation).toBeNull();
  expect(world.exchange(BOB, GET, { result: 'value1' }).violation?.expected).toBe(
    'nothing older than get("key1001") returns "value2"',
  );
});

it('is violated by the value of a write that was never sent', () => {
  const world = afterWrites({ error: TOO_MANY_CALLS });

  expect(world.exchange(BOB, GET, { result: 'value2' }).violation).not.toBeNull();
});

it('accepts the value of a write that its client has abandoned', () => {
  const world = afterWrites({ error: ABANDONED });

  expect(world.exchange(BOB, GET, { result: 'value2' }).violation).toBeNull();
});

it.each(['two words', 'value9'])("accepts %j under a key that is not its workload's", (result) => {
  const world = new MockWorld(store).exchange(ANN, { call: 'set', with: ['key1', 'value1'] });

  expect(world.exchange(BOB, { call: 'get', with: ['key1'] }, { result }).violation).toBeNull();
});

it('is undecided if a response has several values', () => {
  expect(afterWrites().exchange(BOB, GET, { result: ['value1', 'value2'] }).undecided).toHaveLength(1);
});

it('refuses a key that only one of its requests has', () => {
  expect(() => linearizableStore({ write: 'set', read: { url: '/value' } })).toThrow('must both have');
});

it('has slow clients in some seeds and fast ones in others, and writes each value once', () => {
  const run = {
    nodes: [{ name: 'app', process: { takesCalls: true } }],
    chaos: 60 * SECOND,
    habits: {},
    planned: [],
  };
  const plans = Array.from({ length: 20 }, (_, seed) =>
    store.workload.requests(streams(seed).stream('test'), run),
  );
  const rates = plans.map((plan) => (plan.length * SECOND) / (plan.at(-1).at - plan[0].at));

  expect(Math.min(...rates)).toBeLessThan(3);
  expect(Math.max(...rates)).toBeGreaterThan(150);
  for (const plan of plans) {
    const values = plan.flatMap(({ body }) => (body as typeof GET).with.slice(1));
    expect(new Set(values).size).toBe(values.length);
  }
});

it.each([
  ['value7', false],
  ['value8', true],
])('without keys, tolerates only values that another request has had: %s fails: %s', (result, isViolated) => {
  const [write, read] = [{ call: 'set', with: ['{value}'] }, { call: 'get' }];
  const world = new MockWorld(linearizableStore({ write, read })).exchange(ANN, {
    call: 'put',
    with: ['value7'],
  });
  expect(world.exchange(BOB, read, { result }).violation !== null).toBe(isViolated);
});

const causeOf = (world: MockWorld, node: number, result: string) =>
  world.exchange(node, GET, { result }).violation?.cause;

it.each([
  [ANN, 'value1', 'The write is lost: the node that served the read had had it.'],
  [BOB, 'value1', 'The node that served it was connected, and lacks the write.'],
  [BOB, 'value9', 'Its value was never written under this key.'],
])('names the cause if node %i returns %s', (node, result, cause) => {
  expect(causeOf(afterWrites(), node, result)).toBe(cause);
});

it('names a node that is cut off as the cause', () => {
  const world = afterWrites();
  world.view.link = () => ({ cut: true });

  expect(causeOf(world, BOB, 'value1')).toBe('The node that served it was cut off.');
});

it("accepting a deposed leader's stale reads does not accept a lost write", () => {
  const world = afterWrites();
  Object.assign(world.view, { standingOf: (node: number) => (node === BOB ? 'deposed' : 'current') });
  world.accepts = ({ cause }) => cause === 'The leader that served it was deposed.';

  for (const [node, result] of [
    [BOB, 'value1'],
    [ANN, 'value2'],
    [BOB, 'value1'],
  ] as const)
    world.exchange(node, GET, { result });

  expect(world.violation).toBeNull();
  expect(causeOf(world, ANN, 'value1')).toMatch(/^The write is lost/);
});
