import { expect, it } from 'vitest';
import { movesOf, withMoves } from './moved-fields.ts';

const shown = (value: object, earlier: string[], current: string[]) =>
  withMoves(value, movesOf(earlier, current, 'state'));

it('keeps the identity of a value whose fields have not moved', () => {
  const value = { a: { b: 1 } };
  expect(shown(value, ['state.a.b', 'disk.x'], ['state.a.b', 'disk.y', 'state.added'])).toBe(value);
});

it('shows a renamed field under its current name, and leaves the value unchanged', () => {
  const value = Object.freeze({ a: Object.freeze({ b: 1, c: 2 }) });
  expect(shown(value, ['state.a.b'], ['state.a.d'])).toEqual({ a: { b: 1, c: 2, d: 1 } });
});

it('moves a parent before its renamed field, in whatever order they are listed', () => {
  const moved = shown({ a: { b: 1, c: 2 } }, ['state.a.b', 'state.a'], ['state.x.y', 'state.x']);
  expect(moved).toMatchObject({ x: { b: 1, c: 2, y: 1 } });
});

it('leaves an absent part absent', () => {
  expect(shown({ a: null }, ['state.a.b'], ['state.a.d'])).toEqual({ a: null });
});
