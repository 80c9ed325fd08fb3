import { expect, it } from 'vitest';
import { headlineFormError, headlineReferenceError } from '../../sim/system/definition/check-headlines.ts';
import { ALL_PROPERTIES, VOCABULARY } from '../system/known-properties.ts';
import { HEADLINES, WITHOUT_HEADLINE } from './headlines.ts';

it("the built-in groups of properties (headlines) pass the validation that defineSystem applies to a user's", () => {
  expect(headlineFormError(HEADLINES)).toBeNull();
  expect(headlineReferenceError(HEADLINES, VOCABULARY.properties)).toBeNull();
});

it('every property that can be violated belongs to exactly one group (headline), or is listed as belonging to none', () => {
  const violable = ALL_PROPERTIES.filter(({ kind }) => kind !== 'sometimes');
  const unassigned = violable.filter(({ headline }) => headline === undefined).map(({ id }) => id);
  expect(Object.values(WITHOUT_HEADLINE).flat().toSorted()).toEqual(unassigned.toSorted());
});
