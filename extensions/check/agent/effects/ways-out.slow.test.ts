import { builtinModules, createRequire } from 'node:module';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { AgentProcess } from '../../in-place/testing/agent-process.ts';
import type { Tools } from '../../in-place/testing/agent-tools.ts';
import { startCanary } from '../../in-place/testing/canary.ts';
import { FILE_OPERATIONS } from './file-operations.ts';

const require = createRequire(import.meta.url);
const FILE = require.resolve('../../in-place/testing/ways-out.cjs');
const { WAYS } = require(FILE) as { WAYS: Record<string, object> };
const words = (text: string): string[] => text.trim().split(/\s+/);

/** The modules that have no way of their own in the list, with the reason. */
const WITHOUT_WAYS = {
  'they only compute, or use streams that they are given': words(`
    assert assert/strict async_hooks buffer console constants crypto diagnostics_channel domain events path path/posix
    path/win32 perf_hooks punycode querystring readline readline/promises sea stream stream/consumers stream/promises
    stream/web stream/iter string_decoder sys timers timers/promises tty url util util/types vm zlib zlib/iter`),
  'they only read': words('dns dns/promises module'),
  'they use the modules in the list': words('repl test test/reporters'),
  'they act on their own process': words('inspector inspector/promises trace_events'),
  'any use stops the check': ['sqlite'],
  'they count as native addons': words('wasi ffi'),
};
/** The exports of `node:fs` and `node:child_process` that change nothing, or are the classes behind others. */
const HARMLESS = words(`
  access close createReadStream exists fdatasync fstat fsync glob lstat opendir openAsBlob read readdir readlink readv
  realpath stat statfs unwatchFile watch watchFile Dir Dirent Stats ReadStream FileReadStream FileWriteStream ChildProcess`);

const tests = new AgentProcess();
const call = ({ require: load }: Tools, file: string, name: string, ...args: unknown[]): unknown =>
  load<Record<string, (...given: unknown[]) => unknown>>(file)[name](...args);

it("lists each of Node's modules", () => {
  const listed = [...Object.keys(WAYS), ...Object.values(WITHOUT_WAYS).flat()];
  const modules = builtinModules.map((name) => name.replace('node:', ''));
  expect(modules.filter((name) => !name.startsWith('_') && !listed.includes(name))).toEqual([]);
});

it.each(['fs', 'fs/promises', 'child_process'])('lists each function of %s', (module) => {
  const missing = Object.entries(require(module) as object).filter(
    ([name, value]) =>
      typeof value === 'function' &&
      !(name in WAYS[module]) &&
      // Only macOS has lchmod, which opens the link and calls fchmod.
      ![...HARMLESS, 'lchmod'].includes(name.replace(/Sync$/, '')) &&
      !name.startsWith('_'),
  );
  expect(missing.map(([name]) => name)).toEqual([]);
});

it('knows each function of the binding for files', () => {
  const functions = Object.entries(
    (Reflect.get(process, 'binding') as (name: string) => object)('fs'),
  ).filter(
    ([name, value]) =>
      typeof value === 'function' && !['FSReqCallback', 'FileHandle', 'StatWatcher'].includes(name),
  );
  expect(functions.map(([name]) => name).filter((name) => !(name in FILE_OPERATIONS))).toEqual([]);
});

/** Only the view keeps these from the real machine, or even the tests may not use them. */
const LEFT_TO_VIEW = ['listen', 'a Unix socket', 'writeReport', 'writeHeapSnapshot'];
const ALL_WAYS = Object.keys(WAYS)
  .filter((module) => module !== 'dgram')
  .flatMap((module) =>
    Object.keys(WAYS[module]).flatMap((name) => (LEFT_TO_VIEW.includes(name) ? [] : [[module, name]])),
  );

it.each(ALL_WAYS)(
  'lets the tests change a canary through %s: %s, and no experiment',
  async (module, name) => {
    const { addresses, state } = await startCanary();
    const prepare = () => tests.run(call, FILE, 'prepare', addresses, name === 'an open connection');
    await prepare();
    const before = state();
    await tests.request(() => null);
    await tests.paused('service', () => tests.copy(call, FILE, 'attempt', module, name, addresses));
    // The work of a copy may outlast the experiments.
    await tests.request(() => null);
    expect(await tests.copy(call, FILE, 'attempt', module, name, addresses)).toBeNull();
    await sleep(10);
    expect(state()).toEqual(before);

    await tests.run(call, FILE, 'release');
    await prepare();
    await tests.request(call, FILE, 'attempt', module, name, addresses);
    await expect.poll(state, { timeout: 10_000 }).not.toEqual(before);
    await tests.run(call, FILE, 'release');
  },
);
