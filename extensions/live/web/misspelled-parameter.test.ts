import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { requestFor } from './api-request.ts';
import { operatorRequestFor } from './operator-request.ts';

const write = (query: string) => requestFor('PUT', `/store/7?${query}`, '1');

it.each([
  ['expect=5', 'expected'],
  ['Expected=5', 'expected'],
  ['expected_value=5', 'expected'],
  ['expected[]=5', 'expected'],
  ['prevValue=5', 'expected'],
  ['_=1&amp;expected=5', 'expected'],
  ['sessionId=3&sequence=1', 'session'],
  ['session=3&seq=1', 'sequence'],
  ['session=3&sequence=1&cluster-id=9', 'cluster'],
])('refuses a write with ?%s, and names %s', (query, meant) => {
  const message: unknown = expect.stringContaining(`did you mean ${meant}?`);
  expect(write(query)).toEqual({ status: 400, code: 'UNKNOWN_PARAMETER', message });
});

it('refuses a write with any one letter of a parameter left out, replaced or added', async () => {
  const name = fc.constantFrom('expected', 'session', 'sequence', 'cluster');
  const edit = fc.constantFrom([1, ''] as const, [1, 'z'] as const, [0, 'z'] as const);
  await fc.assert(
    fc.property(name, fc.nat(6), edit, (correct, at, [removed, added]) => {
      const written = correct.slice(0, at) + added + correct.slice(at + removed);
      expect(write(`${written}=5`)).toMatchObject({ code: 'UNKNOWN_PARAMETER' });
    }),
    { seed: 1 },
  );
});

it.each([
  '_=17',
  't=17',
  'cb=x',
  'nocache',
  'version=2',
  'expires=9',
  'request_id=4',
  'utm_source=x',
  '0.4711',
])('ignores the harmless parameter ?%s', (query) => {
  expect(write(query)).toEqual(write(''));
  expect(operatorRequestFor('POST', `/leader?${query}`)).toEqual(operatorRequestFor('POST', '/leader'));
});

it('ignores a similar name beside the correct one', () => {
  expect(write('expected=5&exp=1700000000')).toEqual(write('expected=5'));
});

it.each([
  ['POST', '/leader?target=ctrl2'],
  ['POST', '/leader?To=ctrl2'],
  ['PATCH', '/members/ctrl2?role=learner'],
  ['POST', '/members?address=tls:ctrl4:1&learner=true'],
])("refuses the operator's request %s %s, which would do something else", (method, target) => {
  expect(operatorRequestFor(method, target)).toMatchObject({ status: 400, code: 'UNKNOWN_PARAMETER' });
});
