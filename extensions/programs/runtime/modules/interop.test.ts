import { expect, it } from 'vitest';
import { defineTranspiledExports, fillImported, namespaceForRequire, transpiledImport } from './interop.ts';

it.each([
  [null, 'default'],
  ['text', 'default'],
  [[1], 'default'],
  [{ name: 1, a: 2 }, 'a,default,name'],
  [Object.assign(function () {}, { names: 1, rename: 2 }), 'default,names,rename'],
])('imports the CommonJS exports %j under the names %s', (exports, names) => {
  const namespace = {};
  fillImported(namespace, exports, null, true);
  expect(Object.keys(namespace).join()).toBe(names);
  expect(namespace).toHaveProperty('default', exports);
});

it.each([false, true])(
  'copies the values of CommonJS, and follows those of a compiled ES module (interop: %s)',
  (usesInterop) => {
    const exports = {
      __esModule: true,
      default: 0,
      value: 1,
      get getter() {
        return this.value;
      },
    };
    const namespace = {};
    // In a cycle, the names are defined twice.
    for (const names of [
      ['value', 'getter'],
      ['default', 'value', 'getter', 'late'],
    ])
      fillImported(namespace, exports, names, usesInterop);
    Object.assign(exports, { value: 2, late: 3 });
    expect(namespace).toEqual({
      getter: 2,
      late: 3,
      ...(usesInterop ? { default: 0, value: 2 } : { default: exports, value: 1 }),
    });
  },
);

it.each([
  [{ a: 1 }, { a: 1 }],
  [{ default: 1 }, { default: 1, __esModule: true }],
  [
    { default: 1, __esModule: 0 },
    { default: 1, __esModule: 0 },
  ],
  [{ default: 1, 'module.exports': 2 }, 2],
])('like Node, requires the ES module %j as %j', (namespace, expected) => {
  expect(namespaceForRequire(namespace)).toEqual(expected);
});

it('lets other modules overwrite the exports of compiled TypeScript', () => {
  const exports: Record<string, unknown> = {};
  defineTranspiledExports(exports, ['default', 'early'], [() => 1, () => expect.unreachable()]);
  const namespace = {};
  fillImported(namespace, exports, ['default'], false);
  expect(exports['__esModule']).toBe(true);
  expect({ ...exports }).toStrictEqual({ default: 1, early: undefined });
  for (const value of [2, 3]) exports['default'] = value;
  expect(namespace).toEqual({ default: 3 });
});

it('imports into compiled TypeScript as the helpers of tsc do', () => {
  const own = { a: 0 };
  const imported = (kind: 'names' | 'namespace' | 'star', required: unknown, ...names: string[]) =>
    transpiledImport({ specifier: '', kind, names }, required, own) as Record<string, unknown>;
  const [plain, compiled] = [{ a: 1, b: 2, default: 3 }, { __esModule: true }];
  expect(imported('names', plain, 'a')).toBe(plain);
  expect(imported('names', plain, 'default')).toEqual({ default: plain });
  expect(imported('names', compiled, 'default')).toBe(compiled);
  expect(imported('namespace', null)).toEqual({ default: null });
  expect({ ...imported('namespace', plain) }).toEqual({ ...plain, default: plain });
  expect(own).toEqual({ a: 0 });
  for (const required of [null, plain]) imported('star', required);
  expect(own).toEqual({ a: 0, b: 2 });
});
