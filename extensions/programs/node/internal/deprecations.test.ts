import { expect, it, vi } from 'vitest';
import { inProgram } from '../testing/in-program.ts';
import { warnOnce } from './deprecation.ts';
import { withDeprecations } from './deprecations.ts';

it.each([true, false])(
  'wraps an inherited accessor once, in place if it is configurable (%s)',
  (configurable) =>
    inProgram(({ process }) => {
      const warn = vi.spyOn(process, 'emitWarning');
      const prototype = Object.create(
        Object.defineProperty({}, 'bytesRead', { get: () => 7, configurable }),
      ) as object;
      const wrap = (): unknown => {
        withDeprecations('zlib', { Gzip: { prototype } });
        return Object.getOwnPropertyDescriptors(Object.getPrototypeOf(prototype));
      };
      expect(wrap()).toEqual(wrap());
      expect(Reflect.get(prototype, 'bytesRead')).toBe(7);
      expect(Object.hasOwn(prototype, 'bytesRead')).toBe(!configurable);
      expect(warn.mock.calls).toEqual([[expect.any(String), 'DeprecationWarning', 'DEP0108']]);
    }),
);

it.each([{}, { Gzip: { prototype: {} } }])('skips a member that this version of Node lacks: %j', (module) => {
  expect(withDeprecations('zlib', structuredClone(module))).toEqual(module);
});

it('ignores a deprecated call outside a program', () => {
  expect(() => warnOnce('old', 'CODE')).not.toThrow();
});
