import { describe, expect, it } from 'vitest';
import { VOCABULARY } from '../../system/known-properties.ts';
import { requiredBy } from './exercise.ts';
import { parseScenario } from './parse-scenario.ts';

const CHECKED = [
  { id: 'a', groups: ['lemma', 'replication'] },
  { id: 'b', groups: ['lemma', 'discovery'] },
  { id: 'c', groups: ['guarantee', 'replication'] },
  { id: 'cluster', groups: [] },
  { id: 'd', groups: ['guarantee', 'cluster'] },
];

describe("a scenario's exercise", () => {
  it.each([
    { items: ['lemma', 'replication'], required: ['a', 'b', 'c'] },
    { items: ['not a', 'lemma'], required: ['b'] },
    { items: ['replication', 'd', 'not lemma'], required: ['c', 'd'] },
    { items: ['preference'], required: [] },
    { items: ['cluster'], required: ['cluster'] },
  ])('$items requires $required', ({ items, required }) => {
    expect(requiredBy(items, CHECKED)).toEqual(required);
  });

  it.each([
    { list: '[lemma, not log-matching]', isValid: true },
    { list: '[lemma, not log-matchin]', isValid: false },
    { list: '[lemmas]', isValid: false },
  ])('$list is valid: $isValid', ({ list, isValid }) => {
    const parsed = parseScenario('a.yaml', `name: a\nsummary: b\nexercise: ${list}\n`, VOCABULARY);
    expect(parsed.ok).toBe(isValid);
  });
});
