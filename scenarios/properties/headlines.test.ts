import { expect, it } from 'vitest';
import { headlineFormError, headlineReferenceError } from '../../sim/system/definition/check-headlines.ts';
import { VOCABULARY } from '../system/known-properties.ts';
import { HEADLINES } from './headlines.ts';

it('has headlines that defineSystem would accept from a user', () => {
  expect(headlineFormError(HEADLINES)).toBeNull();
  expect(headlineReferenceError(HEADLINES, VOCABULARY.properties)).toBeNull();
});
