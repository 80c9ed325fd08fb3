import { expect, it } from 'vitest';
import { Bench } from '../testing/checker-cases.ts';
import { ScopedView } from './scoped-view.ts';

it('announces new conditions when a running node enters the scope', () => {
  const view = new ScopedView(new Bench().world, 'hidden');
  const before = view.conditionVersion;
  view.show(1, 'starting');
  expect(view.isUp(1)).toBe(true);
  expect(view.conditionVersion).toBeGreaterThan(before);
});

it('announces new conditions when a running node leaves the scope', () => {
  const view = new ScopedView(new Bench().world, 'visible');
  const before = view.conditionVersion;
  view.hide(1, undefined);
  expect(view.isUp(1)).toBe(false);
  expect(view.conditionVersion).toBeGreaterThan(before);
});
