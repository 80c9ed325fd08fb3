import { expect, it } from 'vitest';
import { headlineFormError } from '../../sim/system/definition/check-headlines.ts';
import { ALL_PROPERTIES, subjectOf } from '../system/known-properties.ts';
import { HEADLINES, headlinesOf } from './headlines.ts';

it("the built-in headlines pass the validation that defineSystem applies to a user's", () => {
  expect(headlineFormError(headlinesOf([]))).toBeNull();
});

it.each(HEADLINES)(
  'the headline "$title" has exactly the properties of its subject',
  ({ title, subject }) => {
    const under = ALL_PROPERTIES.filter(({ headline }) => headline?.title === title);
    expect(under).toEqual(ALL_PROPERTIES.filter(({ id }) => subjectOf(id) === subject));
    expect(under.filter(({ headline }) => headline?.kind === 'main')).toHaveLength(1);
  },
);
