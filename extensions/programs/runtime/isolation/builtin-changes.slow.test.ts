import { EventEmitter } from 'node:events';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { simulate } from '../../script/simulate.ts';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { program } from '../program.ts';
import { logsOf } from '../../testing/logs-of.ts';
import { observedRun, programWith } from '../../testing/observed-run.ts';
import { SECOND, defineSystem } from '../../../../sim/index.ts';

/** Each case changes a built-in object, and reports whether the change is visible. */
const CHANGES: Readonly<Record<string, readonly [change: string, probe: string]>> = {
  reflect: ['Reflect.added = 1', 'Reflect.added'],
  prototype: ['Array.prototype.added = 1', '[].added'],
  defined: ["Object.defineProperty(String.prototype, 'added', { get: () => 1 })", "''.added"],
  replaced: ['Number.isSafeInteger = () => 1', "Number.isSafeInteger('a')"],
  several: ['Object.defineProperties(Map.prototype, { added: { value: 1 } })', 'new Map().added'],
  assigned: ['Object.assign(BigInt.prototype, { added: 1 })', '1n.added'],
  parent: ['Object.setPrototypeOf(WeakSet.prototype, { inherited: 1 })', 'new WeakSet().inherited'],
  function: ['Function.prototype.added = 1', '(() => {}).added'],
  intl: ['Intl.NumberFormat.added = 1', 'Intl.NumberFormat.added'],
  versions: ['process.versions.added = 1', 'process.versions.added'],
  global: ['globalThis.added = 1', "typeof added === 'number'"],
  implicit: ['implicit = 1', "typeof implicit === 'number'"],
  limit: ['Error.stackTraceLimit = 77', 'Error.stackTraceLimit === 77'],
  format: ['Error.prepareStackTrace = () => 1', 'new Error().stack === 1'],
};

/** These changes are detected only while modules load. */
const OF_NODE: typeof CHANGES = {
  emitter: ["require('node:events').prototype.added = 1", "new (require('node:stream').Readable)().added"],
  listeners: [
    "require('node:events').defaultMaxListeners = 3",
    "require('node:events').defaultMaxListeners === 3",
  ],
  status: ["require('node:http').STATUS_CODES[599] = 'a'", "require('node:http').STATUS_CODES[599]"],
  iterator: ['Object.getPrototypeOf([].values()).added = 1', '[].values().added'],
  path: ["require('node:path').added = 1", "require('node:path').added"],
};

const programOf = (changes: typeof CHANGES): string => `
  const report = () => console.log(Object.entries({
    ${Object.entries(changes)
      .map(([name, [, probe]]) => `${name}: ${probe}`)
      .join()}
  }).filter(([, isThere]) => isThere).map(([name]) => name).join() || 'none');
  const change = () => { ${Object.values(changes)
    .map(([change]) => change)
    .join(';')} };
  report();
  if (process.argv[2] === 'at once') change();
  if (process.argv[2] === 'later') setTimeout(change, 50);
  setTimeout(report, 200);
  setInterval(() => {}, 20);`;

it.each([
  ['at once', { ...CHANGES, ...OF_NODE }],
  ['later', CHANGES],
])(
  "keeps a program's changes to built-in objects invisible to other programs when it makes them %s",
  async (when, changes) => {
    const file = join(temporaryProject({ 'main.cjs': programOf(changes) }), 'main.cjs');
    const all = Object.keys(changes).join();
    const { isSafeInteger } = Number;
    const [changer, other] = [program(file, { args: [when] }), program(file)];
    for (const seed of [1, 2])
      await simulate(seed, async (world) => {
        await world.start('other', other);
        await world.start('changer', changer);
        await world.sleep('1s');
        await world.start('second', changer);
        await world.sleep('1s');
        expect(world.logs('other')).toEqual(['none', 'none']);
        expect(world.logs('changer')).toEqual(['none', all]);
        expect(world.logs('second')).toEqual(['none', all]);
      });
    const left = [Reflect, [], Object(''), Object(1n), globalThis, new EventEmitter()].filter(
      (each) => 'added' in each,
    );
    expect(left).toEqual([]);
    expect('implicit' in globalThis).toBe(false);
    expect(Number.isSafeInteger).toEqual(isSafeInteger);
  },
);

it('defines fixed properties, and rejects invalid descriptors, as Node does', async () => {
  const code = `
    console.log(Reflect.defineProperty(Number, 'NaN', { value: NaN }), delete Object.defineProperty({}, 'a', {}).a);
    for (const invalid of [null, 1]) try { Object.defineProperty(Number, 'a', invalid); } catch ({ name }) { console.log(name); }`;
  expect(await logsOf(join(temporaryProject({ 'main.cjs': code }), 'main.cjs'))).toEqual([
    'true false',
    'TypeError',
    'TypeError',
  ]);
});

it.each(['Object.freeze', 'Object.seal', 'Object.preventExtensions', 'Reflect.preventExtensions'])(
  'reports %s of a built-in object, which would last for all programs',
  async (lock) => {
    const nodes = { app: programWith(`${lock}(WeakSet.prototype);`) };
    const { findings } = await observedRun(defineSystem({ nodes, faults: [], duration: SECOND }));
    expect(findings).toMatchObject([{ kind: 'api-ignored' }]);
    expect(Object.isExtensible(WeakSet.prototype)).toBe(true);
  },
);

it("freezes a program's own objects", async () => {
  const code = 'console.log(Object.isFrozen(Object.freeze({ a: 1 })), Object.freeze(1));';
  expect(await logsOf(join(temporaryProject({ 'main.cjs': code }), 'main.cjs'))).toEqual(['true 1']);
});

it('lets a deep freeze end that reaches a built-in class', async () => {
  const code = `const freeze = (value) => {
      Object.freeze(value);
      for (const key of ['type', 'prototype', 'constructor'])
        if (Object.hasOwn(value, key) && !Object.isFrozen(value[key])) freeze(value[key]);
    };
    freeze({ type: Number });
    console.log('frozen');`;
  expect(await logsOf(join(temporaryProject({ 'main.cjs': code }), 'main.cjs'))).toEqual(['frozen']);
});
