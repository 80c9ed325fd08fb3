import { expect, it } from 'vitest';
import { headlineFormError, headlineReferenceError } from '../../sim/system/definition/check-headlines.ts';
import { ALL_PROPERTIES, VOCABULARY } from '../system/known-properties.ts';
import { HEADLINES, WITHOUT_HEADLINE } from './headlines.ts';

it('has headlines that defineSystem would accept from a user', () => {
  expect(headlineFormError(HEADLINES)).toBeNull();
  expect(headlineReferenceError(HEADLINES, VOCABULARY.properties)).toBeNull();
});

it('assigns every property that can be violated to one headline, or explicitly to none', () => {
  const violable = ALL_PROPERTIES.filter(({ kind }) => kind !== 'sometimes');
  const unassigned = violable.filter(({ headline }) => headline === undefined).map(({ id }) => id);
  expect(Object.values(WITHOUT_HEADLINE).flat().toSorted()).toEqual(unassigned.toSorted());
});
