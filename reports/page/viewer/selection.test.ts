import { expect, it } from 'vitest';
import { hashOf, selectionIn, startOf } from './selection.ts';

const runs = new Map([
  ['found', { eventCount: 9, run: { violation: { event: 7 } } }],
  ['shrunk', { eventCount: 5, run: { violation: { event: 4 } } }],
]);

it.each(['#event=1', '#event=5', '#run=found&event=9'])('writes back the fragment %s', (hash) => {
  expect(hashOf(selectionIn(hash, runs), runs)).toBe(hash);
});

it.each(['#event=0', '#event=6', '#event=1.5', '#run=other&event=1'])('selects nothing for %s', (hash) => {
  expect(selectionIn(hash, runs)).toBeNull();
});

it('starts at the violation', () => {
  expect(['shrunk', 'found'].map((role) => startOf(runs, role).event)).toEqual([4, 7]);
});
