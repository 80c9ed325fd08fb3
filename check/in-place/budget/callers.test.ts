import { expect, it } from 'vitest';
import { Callers } from './callers.ts';

const STORE = `export function repair() {}
export function recover() { repair(); }`;

it.each([
  ['a call after an error', 'function sell() { try { add(); } catch { repair(); } }', ['sell']],
  ['a call through another function', 'const sell = () => add().catch(() => recover());', ['sell']],
  ['a function that is passed on', 'class Shop { sell() { add().catch(repair); } }', ['sell']],
  ['a call in a cycle', 'function a() { b(); } function b() { a(); repair(); }', ['b', 'a']],
  ['a method of the module', "import * as s from './store.js'; function sell() { s.repair(); }", ['sell']],
  ['a method of another object', 'function sell() { orders.repair(); }', []],
  ['a key of an object', 'function sell() { return { repair: 1 }; }', []],
  ['an import', "import { repair } from './store.js';", []],
  ['a handler in a registration', "app.post('/gifts', () => repair());", ['post /gifts']],
  ['a wrapped function', 'const sell = wrap(() => repair());', [null]],
  ['a middleware', 'app.use(() => repair());', [null]],
  ['a file that cannot be parsed', 'function sell() { repair(', []],
])('accounts for %s', (_name, shop, expected) => {
  const sources = new Map(Object.entries({ 'store.js': STORE, 'shop.js': shop }));
  const callers = new Callers(sources).of('store.js', ['repair']);
  expect(callers.map(({ name, registration }) => registration ?? name)).toEqual(['recover', ...expected]);
});
