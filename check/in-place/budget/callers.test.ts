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
  [
    'function expression in module.exports',
    'module.exports = function repair() {};',
    "const fix = require('./store');",
  ],
  [
    'function expression in a variable',
    'export const fix = function repair() {};',
    "import { fix } from './store.js';",
  ],
])('follows a function that has got another name by this means: %s', (_name, store, renaming) => {
  const shop = `${renaming} import mail from './mail.js'; function sell() { fix(); } function greet() { mail(); }`;
  const callers = new Callers(new Map(Object.entries({ 'store.js': store, 'shop.js': shop })));
  expect(callers.of('store.js', ['repair']).filter(({ file }) => file === 'shop.js')).toEqual([
    { file: 'shop.js', name: 'sell' },
  ]);
});

const DEFAULT_IMPORTS = [
  "import fix from 'PATH';",
  "import { default as fix } from 'PATH';",
  "import * as all from 'PATH'; const fix = all.default;",
  "const fix = require('PATH');",
  "const { default: fix } = require('PATH');",
  "const { default: fix } = await import('PATH');",
  "const fix = lazy(import('PATH'));",
];
const PATHS_OF_THE_STORE = [
  ['shop.js', './store/'],
  ['shop.js', './store/index.js'],
  ['store/shop.js', '.'],
  ['store/shop.js', './index'],
  ['store/routes/shop.js', '..'],
  ['store/routes/shop.js', '../index.js'],
];

it.each(
  PATHS_OF_THE_STORE.flatMap(([file, path]) =>
    DEFAULT_IMPORTS.map((form) => [file, form.replace('PATH', path)]),
  ),
)('follows a default export into %s through %s', (file, importing) => {
  const sources = new Map([
    ['store/index.js', 'export default function repair() {}'],
    [
      file,
      `${importing} import mail from './mail.js'; function sell() { fix(); } function greet() { mail(); }`,
    ],
  ]);
  expect(new Callers(sources).of('store/index.js', ['repair'])).toEqual([{ file, name: 'sell' }]);
});

it.each([
  ["export { default as fix } from './store.js';", "import { fix, mail } from './lib';"],
  ["export { default } from './store.js';", "import fix, { mail } from './lib';"],
])('follows a default export, and not its neighbour, through %s', (exporting, importing) => {
  const sources = new Map([
    ['lib/store.js', 'export default function repair() {}'],
    ['lib/index.js', `${exporting} export { default as mail } from './mail.js';`],
    ['shop.js', `${importing} function sell() { fix(); } function greet() { mail(); }`],
  ]);
  expect(new Callers(sources).of('lib/store.js', ['repair'])).toEqual([{ file: 'shop.js', name: 'sell' }]);
});

it("follows TypeScript's export assignment", () => {
  const sources = new Map([
    ['store.ts', 'export = function repair() {};'],
    ['shop.ts', "import fix = require('./store'); function sell() { fix(); }"],
  ]);
  expect(new Callers(sources).of('store.ts', ['repair'])).toEqual([{ file: 'shop.ts', name: 'sell' }]);
});

it('does not take the default of another module or object for the changed one', () => {
  const shop = `import fix from './store.js'; const mail = require('./mail').default;
    function greet() { mail(config.default); }`;
  const sources = new Map(
    Object.entries({ 'store.js': 'export default function repair() {}', 'shop.js': shop }),
  );
  expect(new Callers(sources).of('store.js', ['repair'])).toEqual([]);
});

it('does not take each user of a module for a caller of one of its functions', () => {
  const store = 'function repair() {} function add() {} module.exports = { repair, add };';
  const shop = "const store = require('./store'); function sell() { store.add(); }";
  const callers = new Callers(new Map(Object.entries({ 'store.js': store, 'shop.js': shop })));
  expect(callers.of('store.js', ['repair'])).toEqual([]);
});
