import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { mergeClaims } from '../property/claim.ts';
import { AbsentFields } from './absent-fields.ts';

const GET = { url: 'http://app/' };
const HTTP = {
  request: GET,
  response: { status: 200, body: { orderId: 1, state: 'paid' }, method: 'GET', url: GET.url },
};
const MEMBER = Object.freeze({
  term: 1,
  role: 'leader',
  leaderId: 2,
  votes: { a: true },
  stock: { key1: 1 },
  log: [{ index: 1 }],
});

/** What an untyped condition takes the world for: any field of it leads to more fields. */
interface Guess {
  readonly [field: string]: Guess;
}
interface World {
  readonly nodes: readonly string[];
  readonly states?: unknown;
  readonly responses: readonly Guess[];
  state(node: string): Guess;
}
type Condition = (world: World) => unknown;

/** Checks a condition against each state in turn, and returns the claims that are not met. */
function unmetBy(condition: Condition, states: readonly unknown[] = [MEMBER]) {
  const fields = new AbsentFields('p', String(condition));
  for (const state of states)
    if (fields.isDue()) fields.probe({ nodes: ['a', 'b'], state: () => state, responses: [HTTP] }, condition);
  return mergeClaims(fields.claims()).filter(({ isMet }) => !isMet);
}

it.each<[Condition, string]>([
  [(world) => world.responses.map(({ response }) => response.json), 'response.body instead of response.json'],
  [(world) => world.responses.map(({ response }) => response.ok), 'response.status instead of response.ok'],
  [(world) => world.responses.map((entry) => entry.status), 'responses[].response.status instead of'],
  [(world) => world.responses.map(({ response }) => response.state), 'response.body.state instead of'],
  [(world) => world.states, 'world.state instead of world.states'],
])('leaves a property undecided that reads a field which cannot exist (%#)', (condition, hint) => {
  expect(unmetBy(condition)).toMatchObject([
    { property: 'p', remedy: expect.stringContaining(hint) as string },
  ]);
});

it.each<[Condition, string]>([
  [(world) => world.state('a').trem, 'state.term instead of state.trem'],
  [(world) => [world.state('a').term, world.state('a').leader], 'state.leaderId instead of state.leader'],
  [(world) => world.state('a').log[0].indx, 'state.log[].index instead of'],
  [(world) => world.responses[0].response.body.orderID, 'response.body.orderId instead of'],
])('doubts an absent field beside a similar one (%#)', (condition, hint) => {
  expect(unmetBy(condition)).toMatchObject([
    { scope: 'campaign', remedy: expect.stringContaining(hint) as string },
  ]);
});

it.each([
  [[{ ticket: 1 }, ''], 1],
  [[{ error: 'busy' }, '7'], 0],
  [[[1, 2]], 0],
])('doubts a condition that takes a parsed body for a text, unless some are (%j)', (bodies, warnings) => {
  const fields = new AbsentFields('p', '');
  const responses = bodies.map((body: unknown) => ({ ...HTTP, response: { ...HTTP.response, body } }));
  fields.probe({ nodes: [], responses }, (world) =>
    world.responses.map(({ response }) => String(response.body)),
  );
  expect(fields.claims().filter(({ isMet }) => !isMet)).toHaveLength(warnings);
});

it('doubts a condition that reads only absent fields', () => {
  expect(unmetBy((world) => world.state('a').phase)).toMatchObject([
    { key: 'each field that p reads', scope: 'campaign' },
  ]);
});

it.each<Condition>([
  (world) => world.responses.every(({ response }) => response.error === undefined),
  (world) => world.state('a').votes.b ?? world.state('a').stock.key2,
  (world) => world.state('a').leader ?? world.state('a').leaderId,
  (world) => [world.state('a').term, world.state('a').failure],
  (world) => [JSON.stringify({ ...world.state('a') }), 'trem' in world.state('a')],
])('accepts a valid test for absence (%#)', (condition) => {
  expect(unmetBy(condition)).toEqual([]);
});

it.each<[Condition, string, string]>([
  [(world) => world.responses.filter(({ response }) => response.status === 201), 'the status 201', '200'],
  [(world) => world.state('a').role !== 'Leader', 'the role "Leader"', '"leader"'],
  [(world) => world.state('a').term === '1', 'the term "1"', '1'],
])('warns of a value that is never found beside a similar one (%#)', (condition, subject, similar) => {
  expect(unmetBy(condition)).toMatchObject([
    { text: `${subject} that p looks for is never found`, remedy: `It has read ${similar} instead.` },
  ]);
});

it.each<Condition>([
  (world) => world.responses.filter(({ response: { status } }) => status === 201 || status === 200),
  (world) => world.responses.every(({ response }) => response.status !== 500),
  (world) => world.state('a').role !== 'failed' && world.state('a').term !== 2,
])('accepts a comparison with a value that need not occur (%#)', (condition) => {
  expect(unmetBy(condition)).toEqual([]);
});

it('lets a real check read a state that the condition has kept from a probe', () => {
  const log = Array.from({ length: 5000 }, (_, index) => index);
  let kept: Guess = {};
  unmetBy((world) => (kept = world.state('a')), [{ log }]);
  expect(JSON.stringify(kept)).toBe(JSON.stringify({ log }));
});

it('accepts a field that is present in any one check', async () => {
  const position = fc.integer({ min: 0, max: 99 });
  await fc.assert(
    fc.property(position, (at) => {
      const states = Array.from({ length: 100 }, (_, each) =>
        each === at ? { ...MEMBER, leader: 1 } : MEMBER,
      );
      expect(unmetBy((world) => world.state('a').leader, states)).toEqual([]);
    }),
    { seed: 1, numRuns: 20 },
  );
});

it('shows a probe the same data as the check', async () => {
  await fc.assert(
    fc.property(fc.jsonValue({ maxDepth: 3 }), (state) => {
      let seen = '';
      unmetBy((world) => (seen = JSON.stringify(world.state('a'))), [state]);
      expect(seen).toBe(JSON.stringify(state));
    }),
    { seed: 1, numRuns: 50 },
  );
});
