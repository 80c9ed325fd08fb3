import { expect, it } from 'vitest';
import { boundsOf, validateBounds } from './search-subject.ts';
import { subjectOf } from './testing/small-space.ts';

it('sets a bound to 0 unless some node can use it, and obeys the fault model', () => {
  const nodes = [{}, { requests: [1], mayCrash: true, timers: ['t'] }];
  expect(boundsOf(subjectOf([{}]), {})).toEqual({ requests: 0, crashes: 0, timers: 0, duplicates: 'any' });
  expect(
    boundsOf(subjectOf(nodes, { defaults: { timers: 5, crashes: 2 } }), { crashes: 'any' }),
  ).toMatchObject({ requests: 2, crashes: 'any', timers: 5 });
  expect(boundsOf(subjectOf(nodes, { faultModel: { crashes: 3 } }), { crashes: 4 }).crashes).toBe(3);
});

it.each<[object, string]>([
  [{ z: 1, y: 1 }, "no bound 'y'"],
  [{ timers: { z: 1, y: 1 } }, "no timer 'y'; available: s, t"],
  [{ timers: { s: 1, t: 0.5 } }, 'timers must'],
  [{ timers: null }, 'timers must'],
  [{ crashes: { t: 1 } }, 'crashes must'],
])('rejects %j', (bounds, message) => {
  expect(validateBounds(bounds, ['s', 't'])).toContain(message);
});

it('accepts absent and unlimited bounds, but no timer that the nodes lack', () => {
  expect(validateBounds({ requests: undefined, crashes: 0, timers: 'any' }, [])).toBeNull();
  expect(validateBounds({ timers: { t: 1 } }, [])).toContain('the nodes have none');
});
