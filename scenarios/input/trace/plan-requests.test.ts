import { expect, it } from 'vitest';
import { LIES } from '../../nodes/discovery/service-state.ts';
import { validateRequests } from './plan-requests.ts';

const problemOf = (body: unknown, node: unknown = 'operator') =>
  validateRequests([{ at: 0, node: node as string, body }]);
const CAS = { kind: 'operation', op: 'cas', key: 1, expected: 2, value: 3 };
const JOIN = { kind: 'join', node: 'ctrl1' };
const LIE = { kind: 'lie', lie: LIES[0], nodes: [], for: 1 };

it.each<[string, string, object, unknown[], unknown[]]>([
  ['key', 'number', CAS, [0], [null, 0.5, '1']],
  ['expected', 'number or null', CAS, [null, 1], [undefined, 0.5]],
  ['op', 'one of put, cas, get', CAS, ['put', 'get'], ['change', 'toString', ['get']]],
  ['node', 'text', JOIN, ['@leader'], [undefined, 1]],
  ['via', 'text or nothing', JOIN, [undefined, 'ctrl2'], [null, 1]],
  ['as', 'learner or nothing', JOIN, [undefined, 'learner'], ['voter']],
  ['nodes', 'numbers', LIE, [[], [1, 2]], [1, [1, 'a']]],
  ['lie', 'lie', LIE, [...LIES], ['other']],
])("accepts as a request's %s only: %s", (field, rule, body, valid, invalid) => {
  for (const value of valid) expect(problemOf({ ...body, [field]: value })).toBeNull();
  for (const value of invalid)
    expect(problemOf({ ...body, [field]: value })).toMatch(`, expected ${field}: ${rule}`);
});

it('rejects a request without a node or a body, and shows at most 60 characters of it', () => {
  expect(problemOf(JOIN, 1)).toBe('plan.requests[0].node: expected the name of a node');
  expect([undefined, null, 'x'.repeat(99)].map((body) => problemOf(body))).toEqual(
    ['nothing', 'null', `"${'x'.repeat(59)}`].map(
      (found) => `plan.requests[0].body: found ${found}, expected an operation or an action`,
    ),
  );
});
