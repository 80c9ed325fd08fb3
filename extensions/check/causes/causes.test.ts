import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { findingOf } from '../search/testing/scripted-search.ts';
import { Causes, causeId, widened } from './causes.ts';
import { SourceFunctions } from './source-functions.ts';

it.each([
  ['sell', 'async function sell() {\n HERE }'],
  ['sell', 'const sell = async (id: string) => {\n HERE }'],
  ['sell', 'exports.sell = catchAsync(async () => {\n HERE })'],
  ['Shop.sell', 'class Shop { @Post() async sell() {\n HERE } }'],
  ['POST /orders', "const routes = { 'POST /orders': () => {\n HERE } }"],
  [
    'post /orders',
    "module.exports = function routes(app) { app.post('/orders', auth, wrap(() => {\n HERE })) }",
  ],
  ['sell', 'function sell() { const order = db.transaction(async () => {\n HERE }) }'],
  ['inner', 'function sell() { const inner = () => {\n HERE } }'],
  [null, 'function routes(app) { app.route({ handler() {\n HERE } }) }'],
  [null, 'const server = http.createServer(() => {\n HERE })'],
  [null, 'function sell() {}\n HERE'],
  [null, 'function sell( {\n HERE }'],
])('names the function %s in %j', (name, source) => {
  const file = join(temporaryProject({ 'a.ts': `// Größe 😀😀😀😀😀😀😀😀😀😀😀😀\n${source}` }), 'a.ts');
  expect(new SourceFunctions().at(`${file}:3`)?.name).toBe(name);
});

const SHOP = `function query() {
  send(); }
function notify() {
  query(); }
function charge() {
  query();
  notify(); }
function handle() {
  transaction(() =>
    charge());
  notify(); }
function transaction(work) {
  work(); }`;

/** The finding of a route whose two calls have the stacks with these line numbers. */
function halfDone(file: string, tables: string[], ...stacks: number[][]) {
  const calls = stacks.map((lines) => ({ shape: '', stack: lines.map((line) => `${file}:${line}`) }));
  return findingOf('half-done POST /orders', 60, { defect: { mechanism: 'half-done', tables, calls } });
}

it.each([
  ['charge at shop.js', 'shop.js:6', [2, 6, 10, 13, 9], [2, 4, 7, 10, 13, 9]],
  ['charge at shop.js', 'shop.js:6', [2, 6, 10, 13, 9], [2, 4, 7, 10]],
  ['handle at shop.js', 'shop.js:10', [2, 4, 7, 10, 13, 9], [2, 4, 11]],
  ['charge at shop.js', 'shop.js:6', [2, 6, 3], [4, 7, 3]],
  ['POST /orders', null, [2, 4], [2, 4]],
  ['POST /orders', null, [], []],
])('puts a cause into %s, at %s, for the stacks %j and %j', (name, location, first, second) => {
  const directory = temporaryProject({ 'shop.js': SHOP });
  const cause = new Causes(directory).of(halfDone(join(directory, 'shop.js'), ['a'], first, second));
  expect({ id: causeId(cause), location: cause.location }).toEqual({
    id: `half-done in ${name} (a)`,
    location,
  });
});

it('puts an ignored commit into the function that commits, and not into its caller or the wrapper of the driver', () => {
  const directory = temporaryProject({ 'shop.js': SHOP });
  const { defect, ...finding } = halfDone(join(directory, 'shop.js'), [], [2, 6, 10], [2, 4, 11]);
  const cause = new Causes(directory).of({ ...finding, defect: { ...defect, mechanism: 'ignored-commit' } });
  expect(causeId(cause)).toBe('ignored-commit in notify at shop.js');
});

it.each([
  ['the same tables', { 'shop.js': SHOP }, 'shop.js', ['a', 'b'], true],
  ['fewer tables', { 'shop.js': SHOP }, 'shop.js', ['b'], true],
  ['another table', { 'shop.js': SHOP }, 'shop.js', ['a', 'c'], false],
  ['a function that has moved', { 'shop.js': '', '(new)/pay.js': SHOP }, '(new)/pay.js', ['a'], true],
  ['a namesake in another file', { 'shop.js': SHOP, 'pay.js': SHOP }, 'pay.js', ['a'], false],
  ['another function', { 'shop.js': SHOP.replace('charge()', 'charged()') }, 'shop.js', ['a'], false],
])('an entry with %s covers a cause: $4', (_name, files, file, tables, isCovered) => {
  const directory = temporaryProject(files);
  const causes = new Causes(directory);
  const cause = causes.of(halfDone(join(directory, file), tables, [6], [7]));
  const others = [
    'half-done POST /orders/:id',
    'race in charge at shop.js (c)',
    'half-done in charge all (c)',
  ];
  expect(causes.isCovered(cause, ['half-done in charge at shop.js (a, b)', ...others])).toBe(isCovered);
});

it.each([
  ['omits the lock', 'charge', true],
  ['holds the lock', 'handle', true],
  ['has no part in the race', 'notify', false],
])('accepts a race by the entry of a function that %s: $2', (_name, name, isAccepted) => {
  const directory = temporaryProject({ 'shop.js': SHOP });
  const between = (...stacks: number[][]) => ({
    ...halfDone(join(directory, 'shop.js'), ['a'], ...stacks).defect,
    mechanism: 'race',
  });
  const defect = { ...between([6], [7]), inLockHolder: between([10], [11]) };
  const finding = findingOf('race POST /orders (a)', 60, { defect });
  expect(new Causes(directory).isAccepted(finding, [`race in ${name} at shop.js (a)`])).toBe(isAccepted);
});

it('covers each cause by the entry that is written for it', async () => {
  const word = fc.stringMatching(/^[\w./:*-]{1,8}$/);
  const name = fc.oneof(word, fc.constantFrom('post /a/:id(\\d+)', 'GET (middleware)', 'look at me'));
  const cause = fc.record({
    mechanism: fc.constantFrom('race', 'hang'),
    name,
    file: fc.constantFrom('', 'a b.js', 'app/(shop)/route.ts'),
    tables: fc.array(word, { maxLength: 3 }),
  });
  await fc.assert(
    fc.property(fc.array(cause, { minLength: 1, maxLength: 4 }), (all) => {
      const entries = all.map((each) => causeId(widened(each, all)));
      for (const each of all) expect(new Causes('.').isCovered(each, entries)).toBe(true);
    }),
    { seed: 1 },
  );
});

it('joins the causes of one function that share a table, and no others', () => {
  const all = [['a', 'b'], ['b', 'c'], ['c', 'd'], ['x']].map((tables) => ({
    mechanism: 'race',
    name: 'sell',
    file: '',
    location: null,
    tables,
  }));
  expect(widened(all[0], [...all, { ...all[0], name: 'buy', tables: ['a', 'y'] }]).tables).toEqual([
    'a',
    'b',
    'c',
    'd',
  ]);
});

it('joins the causes of a function that start at one line, although their tables differ', () => {
  const at = (line: number, table: string) =>
    ({ mechanism: 'race', name: 'join', file: 'a.js', location: `a.js:${line}`, tables: [table] }) as const;
  const all = [at(1, 'teams'), at(1, 'users'), at(2, 'mails')];
  expect(all.map((cause) => widened(cause, all).tables)).toEqual([
    ['teams', 'users'],
    ['teams', 'users'],
    ['mails'],
  ]);
});

it.each([
  ['the lines that have created them', [6, 7], 'half-done in charge at shop.js (a)'],
  ['no inherited line', [null, null], 'half-done in POST /orders (a)'],
])(
  'derives the cause of lazy queries from %s, and accepts that of their inherited lines too',
  (_name, lines, id) => {
    const directory = temporaryProject({ 'shop.js': SHOP });
    const file = join(directory, 'shop.js');
    const { defect, ...rest } = halfDone(file, ['a'], [9], [11]);
    const calls = defect.calls.map((each, at) => ({
      ...each,
      createdAt: lines[at] && [`${file}:${lines[at]}`],
    }));
    const [causes, finding] = [new Causes(directory), { ...rest, defect: { ...defect, calls } }];
    const entries = [id, 'half-done in handle at shop.js (a)', 'half-done in notify at shop.js (a)'];

    expect(causeId(causes.of(finding))).toBe(id);
    expect(entries.map((entry) => causes.isAccepted(finding, [entry]))).toEqual([true, true, false]);
  },
);
