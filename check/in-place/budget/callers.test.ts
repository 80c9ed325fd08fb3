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

it.each([
  ['import', STORE, "import { repair as fix } from './store.js';"],
  ['export', `${STORE} export { repair as fix };`, "import { fix } from './store.js';"],
  ['destructuring', STORE, "const { repair: fix } = require('./store');"],
  ['variable', STORE, "const fix = retrying(require('./store').repair);"],
  ['property', `${STORE} module.exports = { fix: repair };`, "const { fix } = require('./store');"],
  ['default export', 'export default function repair() {}', "import fix from './store.js';"],
  ['default export that calls it', 'export default () => repair();', "import fix from '@/store';"],
  ['assignment to module.exports', `${STORE} module.exports = repair;`, "const fix = require('./store');"],
])('follows a function that has got another name by this means: %s', (_name, store, renaming) => {
  const shop = `${renaming} import mail from './mail.js'; function sell() { fix(); } function greet() { mail(); }`;
  const callers = new Callers(new Map(Object.entries({ 'store.js': store, 'shop.js': shop })));
  expect(callers.of('store.js', ['repair']).filter(({ file }) => file === 'shop.js')).toEqual([
    { file: 'shop.js', name: 'sell' },
  ]);
});

it('does not take each user of a module for a caller of one of its functions', () => {
  const store = 'function repair() {} function add() {} module.exports = { repair, add };';
  const shop = "const store = require('./store'); function sell() { store.add(); }";
  const callers = new Callers(new Map(Object.entries({ 'store.js': store, 'shop.js': shop })));
  expect(callers.of('store.js', ['repair'])).toEqual([]);
});
