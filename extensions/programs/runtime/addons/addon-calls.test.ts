import { join } from 'node:path';
import { expect, it } from 'vitest';
import { simulate } from '../../script/simulate.ts';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { program } from '../program.ts';
import { wrapAddon } from './addon-calls.ts';
import { withSimulatedFiles } from './sharp.ts';

/** Runs a program whose package `name` has an addon. A mock of `bindings` loads that, and it runs outside the simulation. */
async function withAddon(name: string, addon: string, code: string): Promise<unknown> {
  const folder = temporaryProject({
    'package.json': {},
    'node_modules/bindings/index.js': `let calls = 0; module.exports = () => (${addon});`,
    [`node_modules/${name}/package.json`]: { name },
    [`node_modules/${name}/index.js`]: "module.exports = require('bindings')('addon');",
    'app.js': `const addon = require('${name}'), fs = require('fs'); exports.run = async () => { ${code} };`,
  });
  let result: unknown;
  await simulate(1, async (world) => {
    await world.start('app', program(join(folder, 'app.js'), { addons: ['own'] }));
    result = await world.call('app', 'run');
  });
  return result;
}

it('completes the calls of an addon on the virtual clock, caches expensive ones, and seeds salts', async () => {
  const addon = `{
    hash: async (text, cost, salt) => [++calls, text, salt.length].join(),
    verify: (text, done) => void setImmediate(() => done(text === 'bad' ? 'error' : null, String(++calls))),
    verifySync: () => String(++calls),
    genSaltSync: () => '$2b$10$' + '?'.repeat(22),
    each: (visit) => void visit('now'),
    group: { count: async () => ++calls },
    Job: class { async run() { throw 'failed'; } },
    list: [null],
  }`;
  const result = await withAddon(
    '@node-rs/bcrypt',
    addon,
    `
    const twice = async (call) => {
      const start = performance.now();
      const results = [await call(), await call()];
      const ms = performance.now() - start;
      return [...results, ms === 0 ? 'at once' : ms < 3 ? 'soon' : ms >= 20 && ms <= 200 && 'slowly'];
    };
    const verify = (text) => new Promise((resolve) => addon.verify(text, (...all) => resolve(all)));
    return [
      await twice(() => addon.hash('a', 4, 'salt')),
      await twice(() => addon.hash('a', 4)),
      await twice(() => verify('good')),
      await twice(() => verify('bad')),
      await twice(() => addon.verifySync('a')),
      await twice(() => addon.group.count()),
      await twice(() => new addon.Job().run().catch(String)),
      await twice(() => new Promise((resolve) => addon.each(resolve))),
      addon.list,
      addon.genSaltSync(),
    ];`,
  );
  expect(result).toEqual([
    ['1,a,4', '1,a,4', 'slowly'],
    ['2,a,16', '3,a,16', 'slowly'],
    [[null, '4'], [null, '4'], 'slowly'],
    [['error', '5'], ['error', '6'], 'slowly'],
    ['7', '7', 'at once'],
    [8, 9, 'soon'],
    ['failed', 'failed', 'soon'],
    ['now', 'now', 'at once'],
    [null],
    expect.stringMatching(/^\$2b\$10\$[./\w]{22}$/),
  ]);
});

it('gives sharp the files of the simulated disk', async () => {
  const addon = `{
    pipeline({ input, boolean, join = [], joinChannelIn = [], composite = [], formatOut, fileOut }, done) {
      const inputs = [input, boolean, ...join, ...joinChannelIn, ...composite.map((each) => each.input)];
      setImmediate(done, null, inputs.map((each) => each?.buffer).join(''), formatOut + fileOut);
    },
  }`;
  const result = await withAddon(
    'sharp',
    addon,
    `
    const run = (options) => new Promise((resolve) => addon.pipeline(options, (error, ...all) => resolve(error?.message ?? all.join())));
    fs.writeFileSync('in', 'x');
    const input = { file: 'in' };
    const names = 'JPG jpeg png webp gif tif tiff avif heic jpgx pngx webpx gifx tifx avifx zipx'.split(' ');
    return [
      await run({ input, boolean: input, join: [input], joinChannelIn: [input], composite: [{ input }] }),
      await run({ input: { buffer: 'y' }, formatOut: 'raw', fileOut: 'out.png', withIccProfile: 'p3' }),
      fs.readFileSync('out.png', 'utf8'),
      await run({ input: { file: 'none' } }),
      (await Promise.all(names.map((name) => run({ input, fileOut: 'a.' + name })))).join(' '),
    ];`,
  );
  expect(result).toEqual([
    'xxxxx,input',
    'raw',
    'y',
    'Input file is missing: none',
    `jpeg jpeg png webp gif tiff tiff heif heif${' input'.repeat(7)}`,
  ]);
});

it.each([
  [{ fileOut: 'a.dzi' }, 'tiles or a vips file as output'],
  [{ input: { textFontfile: 'a' } }, 'a font file'],
  [{ withIccProfile: 'p3/cmyk' }, 'an ICC profile in a file'],
])('refuses the options %j of sharp', async (options, what) => {
  await expect(simulate(1, () => Promise.resolve(withSimulatedFiles([options])))).rejects.toThrow(
    `sharp with ${what}`,
  );
});

it('writes no file for an error of sharp, or for its metadata', () =>
  simulate(1, async (world) => {
    const results: unknown[] = [];
    const [, done] = withSimulatedFiles([{ fileOut: 'a' }, (...all: unknown[]) => results.push(all)]) as [
      unknown,
      (...all: unknown[]) => void,
    ];
    done('error', 1, 2);
    done(null, 1);
    await world.sleep(1);
    expect(results).toEqual([['error'], [null, 1, undefined]]);
    expect(withSimulatedFiles([{ formatOut: 'dz' }])[0]).toEqual({ formatOut: 'dz', fileOut: '' });
  }));

it('runs an allowed addon that is a single function', async () => {
  const code = 'const start = performance.now(); return [await addon(), performance.now() > start];';
  expect(await withAddon('own', 'async () => 1', code)).toEqual([1, true]);
});

it("leaves an addon's constants alone, wraps a class once, and passes calls from outside a run through", () => {
  class Job {
    run = 1;
    start(): Promise<number> {
      return Promise.resolve(this.run);
    }
  }
  const constants = { none: null, missing: undefined, size: 1, bytes: Buffer.of(1) };
  for (const value of [null, 1, constants]) expect(wrapAddon(value, 'a', 'a', {})).toStrictEqual(value);
  const [first, second] = [1, 2].map(
    () => wrapAddon(Job, 'a', 'a', {}) && Reflect.get(Job.prototype, 'start'),
  );
  expect(second).toBe(first);
  expect(new Job().constructor).toBe(Job);
  return expect(new Job().start()).resolves.toBe(1);
});

it('treats a call with a callback as synchronous if it returns a value, and repeats an undefined error from the cache', () =>
  simulate(1, async () => {
    let calls = 0;
    const real = {
      subscribe: (_listener: unknown) => String((calls += 1)),
      hash: (done: (...all: unknown[]) => void) =>
        queueMicrotask(() => done(undefined, String((calls += 1)))),
    };
    const addon = wrapAddon(real, 'a', 'callbacks', {
      subscribe: { isExpensive: true },
      hash: { isExpensive: true },
    }) as typeof real;
    const hash = () => new Promise((resolve) => addon.hash((...all) => resolve(all)));
    expect({
      firstSubscription: addon.subscribe(hash),
      secondSubscription: addon.subscribe(hash),
      firstHash: await hash(),
      cachedHash: await hash(),
    }).toEqual({
      firstSubscription: '1',
      secondSubscription: '2',
      firstHash: [undefined, '3'],
      cachedHash: [undefined, '3'],
    });
  }));
