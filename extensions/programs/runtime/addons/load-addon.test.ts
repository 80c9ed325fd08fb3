import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { always, createWorld, defineSystem } from '../../../../sim/index.ts';
import { simulate } from '../../script/simulate.ts';
import { program } from '../program.ts';
import { programObserver } from '../../properties/program-observer.ts';
import { loadPrograms } from '../load-programs.ts';
import { runToEnd } from '../settle.ts';
import { toHostSpecifier } from './host-package.ts';

const root = mkdtempSync(join(tmpdir(), 'lockstep-addons-'));
afterAll(() => rmSync(root, { recursive: true }));

const FILES = {
  'package.json': '{ "name": "shop" }',
  'own.node': '',
  'finds.js': "require('bindings')({});",
  'writes.js': "require('fs').writeFileSync('allowed.node', ''); require('./allowed.node');",
  'node_modules/indirect/index.js': "require('indirect-linux-x64');",
  'node_modules/indirect-linux-x64/index.js': "require('./a.node');",
  'node_modules/indirect-linux-x64/a.node': '',
  'app.js': 'require(process.argv[2]);',
  'catches.js': "for (const name of ['gallery', 'bufferutil']) try { require(name); } catch {}",
  'node_modules/gallery/index.js': "require('images');",
  'node_modules/images/index.js': "require('@img/images-linux-x64/images.node');",
  'node_modules/@img/images-linux-x64/images.node': '',
  'node_modules/argon2/index.js': "require('node-gyp-build')(__dirname);",
  'node_modules/argon2/package.json': '{}',
  'node_modules/node-gyp-build/index.js': "module.exports = () => process.kill(process.pid, 'SIGKILL');",
  'node_modules/wrapper/index.js': "try { require('images'); } catch { throw new Error('Reinstall me'); }",
  'node_modules/host/index.js': "require(require.resolve('serial', { paths: [process.cwd()] }));",
  'node_modules/serial/index.js': "require('bindings')('serial');",
  'node_modules/prebuilt/index.js': "require('node-gyp-build')(__dirname);",
  'node_modules/prebuilt/package.json': '{}',
  'node_modules/bufferutil/index.js': "require('node-gyp-build')(__dirname);",
  'node_modules/bufferutil/package.json': '{}',
  'node_modules/@prisma/client/index.js': "require('./runtime/library.js');",
  'node_modules/@prisma/client/runtime/library.js':
    'process.dlopen({}, `${__dirname}/libquery_engine.so.node`);',
};
for (const [name, text] of Object.entries(FILES)) {
  mkdirSync(dirname(join(root, name)), { recursive: true });
  writeFileSync(join(root, name), text);
}

it.each([
  [
    'gallery',
    "the native addon images (imported by gallery < app.js), which is not simulated. If it only computes, allow it: program(…, { addons: ['images'] })",
  ],
  [
    'argon2',
    `Loading it crashes Node ${process.version} with ${process.platform === 'win32' ? 'exit code 1' : 'SIGKILL'}`,
  ],
  [
    'wrapper',
    'Reinstall me | in Object.<anonymous>\nHint: app was refused the native addon images (imported by wrapper < app.js).',
  ],
  ['serial', 'the native addon serial (imported by app.js)'],
  ['host', 'the native addon serial (imported by host < app.js)'],
  ['prebuilt', 'the native addon prebuilt (imported by app.js)'],
  ['@prisma/client', 'add engineType = "client" to the generator block'],
  ['./own.node', 'the native addon own.node (imported by app.js)'],
  ['./finds.js', 'the native addon shop (imported by finds.js)'],
  ['./writes.js', 'The file is not part of the project.'],
  ['indirect', 'the native addon indirect (imported by app.js)'],
])(
  'refuses to load the native addon of the package %s, with a message that explains it',
  async (name, message) => {
    const app = program(join(root, 'app.js'), { args: [name], addons: ['allowed.node'] });
    await expect(simulate(1, (world) => world.start('app', app))).rejects.toThrow(message);
  },
);

it('reports a refused native addon even if the program catches the error, unless the addon is only an optional speed-up', async () => {
  const system = defineSystem({
    nodes: { app: program(join(root, 'catches.js')) },
    faults: [],
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
  });
  await loadPrograms(system);
  const observer = programObserver();
  const world = createWorld({ ...system.build(system.generate(1)), watch: observer.watches });
  await runToEnd(world);
  expect(world.result().violation).toBeNull();
  expect(observer.findings(world.result()).findings).toMatchObject([
    {
      kind: 'addon-refused',
      text: 'app was refused the native addon images (imported by gallery < catches.js)',
    },
  ]);
});

it("requests the binary package for the real machine's platform", () => {
  const mac = { platform: 'darwin', arch: 'arm64', isMusl: false };
  expect(toHostSpecifier('@node-rs/argon2-linux-x64-gnu/package.json', mac)).toBe(
    '@node-rs/argon2-darwin-arm64/package.json',
  );
  expect(toHostSpecifier('lz4-linux-x64-gnu', { platform: 'linux', arch: 'arm64', isMusl: true })).toBe(
    'lz4-linux-arm64-musl',
  );
  expect(toHostSpecifier('@img/sharp-linux-x64/sharp.node', mac)).toBe('@img/sharp-darwin-arm64/sharp.node');
  expect(toHostSpecifier('./lib-linux-x64-gnu', mac)).toBe('./lib-linux-x64-gnu');
});

it.each([
  ['a-linux-x64-gnu', 'linux', false, 'a-linux-arm64-gnu'],
  ['a-linux-x64-gnu', 'win32', false, 'a-win32-arm64-msvc'],
  ['a-linux-x64-gnux', 'win32', false, 'a-linux-x64-gnux'],
  ['@img/sharp-libvips-linux-x64', 'linux', true, '@img/sharp-libvips-linuxmusl-arm64'],
])('names the C library of %s on %s (musl: %s)', (specifier, platform, isMusl, expected) => {
  expect(toHostSpecifier(specifier, { platform, arch: 'arm64', isMusl })).toBe(expected);
});
