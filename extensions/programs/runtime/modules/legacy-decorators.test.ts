import { expect, it, vi } from 'vitest';
import { decoratorHelpers } from './legacy-decorators.ts';

const { decorate, decorateParam, decorateMetadata } = decoratorHelpers(() => ({
  metadata: (_key, type) => type as never,
})) as Record<'decorate' | 'decorateParam' | 'decorateMetadata', (...args: unknown[]) => unknown>;

it.each([
  [Date, Date],
  [null, null],
  [{ A1: 'a' }, String],
  [{ A: 0, B: -1, 0: 'A', '-1': 'B' }, Number],
  [{ A: 0, B: 'b' }, Object],
  [{}, Object],
])('gives %j the design-time type that tsc gives it', (type, expected) => {
  expect(decorateMetadata('type', type)).toEqual(expected);
  expect(decorateMetadata('types', [type])).toEqual([expected]);
});

it('applies the decorators of a class from the last to the first', () => {
  const append = (text: string) => (target: string) => target + text;
  expect(decorate([append('a'), undefined, () => {}, append('b')], 'class ')).toBe('class ba');
});

it('passes a descriptor for a method, an index for a parameter, and neither for a field', () => {
  const target = { method: 1, field: 1 };
  const [ofParameter, ofField] = [vi.fn(() => 'ignored'), vi.fn()];
  const double = (_target: object, _key: string, { value }: { value: number }) => ({ value: 2 * value });
  decorate([double, undefined, decorateParam(3, ofParameter), double], target, 'method', null);
  decorate([ofField], target, 'field');
  expect(target).toEqual({ method: 4, field: 1 });
  expect(ofParameter.mock.lastCall).toEqual([target, 'method', 3]);
  expect(ofField.mock.lastCall).toEqual([target, 'field', undefined]);
});
