import { expect, it } from 'vitest';
import { ALL_PROPERTIES } from '../system/known-properties.ts';
import { FORMER_IDS } from './former-ids.ts';

const IDS = ALL_PROPERTIES.map(({ id }) => id);

it('each successor is a property', () => {
  expect(Object.keys(FORMER_IDS).filter((id) => !IDS.includes(id))).toEqual([]);
});

it('each former id has one successor, and is no property', () => {
  const names = [...IDS, ...Object.values(FORMER_IDS).flat()];
  expect(names.filter((name, at) => names.indexOf(name) !== at)).toEqual([]);
});
