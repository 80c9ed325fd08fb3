import { expect, it } from 'vitest';
import { library } from '../../../../../platform/source/libraries.ts';
import { SyntaxRewriter } from './syntax-rewriter.ts';
import { TextEdits } from './text-edits.ts';
import { CONTEXT } from './transformed-module.ts';

/** Rewrites code in which `x` and `new` are imported from `m`. In the result, `$` stands for the module's context. */
function rewrite(source: string, sourceType: 'script' | 'module' = 'script') {
  const edits = new TextEdits(source);
  const found = new SyntaxRewriter(source, edits);
  found.rewrite(
    library('oxc-parser').parseSync('a.js', source, { sourceType, preserveParens: false }).program,
    new Map([
      ['x', 'm.x'],
      ['new', 'm.new'],
    ]),
  );
  return { found, code: edits.apply().code.replaceAll(CONTEXT, '$') };
}

// Capitals mark the uses that must be rewritten.
it.each([
  'a.x; a[X]; ({ x: X, [X]: 1 }); x: for (;;) break x; new X(); f(X); [, X]; /a/',
  'function f(x) { x; new.target } (function x() { x }); X',
  '([, x]) => x; (...x) => x; (x = 1) => x; ({ a: x }) => x; ({ ...x }) => x; ({ x: a = X }) => X',
  '{ let x; x } { class x {} x } { function x() {} x } X',
  '() => { x; if (a) { var x } }; () => { X; { let x } }; () => { X; () => { var x } }; X',
  '() => { x; switch (a) { case 1: var x } }; () => { x; try {} catch { var x } }',
  'x; { var x }',
  'switch (X) { case 1: let x; x }',
  'for (let x; ; ) x; for (const x in a) x; for (const x of a) x; for (a of X) X',
  'try { X } catch (x) { x } (class x { a = x }); class A { static { x; { var x } } a = X }',
  'f(this); () => this; (function () { "other"; return [THIS, () => THIS] })',
  '"use strict"; function f() { return this }',
  'function f() { "use strict"; return [this, function () { return this }] }',
  'function f() { return [this.count, this instanceof f, THIS === a, THIS.Date, THIS.eval, THIS[a], a[THIS], { a: THIS }] }',
  'function f() { class A { #Date; a = this; [THIS] = 1; [this.#Date] = 1; b() { f(this) } static { f(this) } } }',
  '(eval) => eval(a)',
])(
  'rewrites an imported name unless it is shadowed, and `this` if it can be the global object: %s',
  (marked) => {
    const { code } = rewrite(marked.replace(/X|THIS/g, (name) => name.toLowerCase()));
    expect(code).toBe(marked.replaceAll('X', 'm.x').replaceAll('THIS', '($.self(this))'));
  },
);

it.each([
  ['a = { x, y }', 'a = { x: m.x, y }'],
  ['x(); a = x (); if (a) x``', ';(0, m.x)(); a = (0, m.x) (); if (a) (0, m.x)``'],
  ['{ x() } switch (a) { case 1: x() }', '{ ;(0, m.x)() } switch (a) { case 1: ;(0, m.x)() }'],
  ['class A { static { x() } }', 'class A { static { ;(0, m.x)() } }'],
  ['import(a); import (a); import.meta', '$.import(a); $.import (a); $.meta'],
  [
    'f(eval ((a)), eval?.(a), eval, eval())',
    'f(eval ($.evalCodeWith([["x","m.x"],["new","m.new"]])((a))), (0, $.eval)?.(a), $.eval, eval())',
  ],
  [
    'Array.a.b = Array; Own.a = fetch.a = Map = setTimeout.a = 1',
    '$.written(Array).a.b = Array; Own.a = fetch.a = Map = setTimeout.a = 1',
  ],
  [
    'Object.assign(Map, a); Reflect.set(Set, a); f(Map)',
    'Object.assign($.written(Map), a); Reflect.set($.written(Set), a); f(Map)',
  ],
  [
    'Date.now = Date.prototype.a = Map.Math = 1',
    'Date.now = $.written(Date).prototype.a = $.written(Map).Math = 1',
  ],
  [
    'export { x } from "a"; export * as y from "a"; export let z = x',
    'export { x } from "a"; export * as y from "a"; export let z = m.x',
  ],
  [
    'export * as x from "a"; import x from "a"; function f() { f(this) }',
    'export * as x from "a"; import x from "a"; function f() { f(this) }',
  ],
])('rewrites %s', (source, expected) => {
  expect(rewrite(source, 'module').code).toBe(expected);
});

it.each([
  ['let a; a = 1; exports.a = 1; for (a of b); require(); async () => { a.b = await 1 }', ''],
  ['require("a"); import(`b`); load("c")', 'require a,dynamic-import b'],
  ['require(a)', 'hasComputedDependencies'],
  ['require(1)', 'hasComputedDependencies'],
  ['import(`a${b}`)', 'hasComputedDependencies'],
  ['createRequire(a)', 'hasComputedDependencies'],
  ['await a; async () => await a', 'hasTopLevelAwait'],
  ['for await (a of b);', 'hasTopLevelAwait'],
  ['import.meta', 'hasImportMeta'],
  ['eval(a)', 'hasDirectEval'],
  ['{ await using a = b; let c }', 'hasTopLevelAwait'],
  ['f().a = 1; () => a.b = 1', 'writesAtTopLevel'],
])('collects the facts about %s', (source, expected) => {
  const { found } = rewrite(source, 'module');
  const flags = Object.keys(found).filter((name) => Reflect.get(found, name) === true);
  expect([...flags, ...found.dependencies.map(({ kind, specifier }) => `${kind} ${specifier}`)].join()).toBe(
    expected,
  );
});
