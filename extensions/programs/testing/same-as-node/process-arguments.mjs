// How `process` and the small modules around it validate arguments, and the attributes of their properties.
import { Module, createRequire } from 'node:module';
import os from 'node:os';
import tty from 'node:tty';
import util from 'node:util';
import v8 from 'node:v8';
import { ANY, attributesOf, noop, printTable } from './tables.lib.mjs';

const BOTH = [false, true];
const require = createRequire(import.meta.url);

// How errors quote the invalid value.
await printTable('type', (value) => os.getPriority(value), [
  'x'.repeat(28),
  'x'.repeat(29),
  "it's",
  Object.create(null),
  new Map(),
  Symbol('s'),
  1n,
  noop,
  null,
]);
await printTable('range', (value) => os.getPriority(value), [
  2 ** 31,
  2 ** 32,
  2 ** 32 + 1,
  -(2 ** 40),
  2 ** 40 + 0.5,
]);
await printTable('value', (length) => createRequire('x'.repeat(length)), [126, 127]);
await printTable('createRequire', (from) => typeof createRequire(from), [
  '/a.js',
  'a/b.js',
  'file:///a.js',
  new URL('file:///a.js'),
  ['/a.js'],
]);
await printTable('builtin', (name) => typeof process.getBuiltinModule(name), [
  1,
  'os',
  'node:os',
  'thread-stream',
]);
await printTable('unknown builtin', () => require('node:none'));
console.log(Module.wrap('code'), 'enableCompileCache' in Module, Object.keys(require('node:timers')).sort());

await printTable('priority', (given) => os.setPriority(...given), [[20], [-21], [0, 20], ['x', 1]]);
await printTable('user', (encoding) => Object.values(os.userInfo({ encoding })).map((each) => typeof each), [
  'utf8',
  'buffer',
]);
await printTable('tty', (name, fd) => new tty[name](fd), ['ReadStream', 'WriteStream'], [-1, 1.5]);
await printTable(
  'v8',
  (name, value) => v8[name](value),
  ['setFlagsFromString', 'setHeapSnapshotNearHeapLimit'],
  [0, 1.5],
);
await printTable('cpuUsage', (before) => Object.keys(process.cpuUsage(before)), [
  undefined,
  1,
  { user: 0 },
  ...[-1, 0, 2 ** 53 - 1, 2 ** 53].map((system) => ({ user: 0, system })),
]);
await printTable('hrtime', (since) => process.hrtime(since).length, [...ANY, [0, 0], [0, 0, 0]]);
await printTable('chdir', () => process.chdir(1));
await printTable('pid', (pid) => process.kill(pid, 0), [null, undefined, 1.5, 'text']);
await printTable('signal', (signal) => process.kill(process.pid, signal), [999, 'SIGWINCH']);
await printTable(
  'capture',
  (capture) => [
    process.setUncaughtExceptionCaptureCallback(capture),
    process.hasUncaughtExceptionCaptureCallback(),
  ],
  [1, noop, noop, null],
);
await printTable('exitCode', (code) => ((process.exitCode = code), Number(process.exitCode)), [
  '2',
  'x',
  1.5,
  undefined,
]);
await printTable('source maps', (isOn) => [process.sourceMapsEnabled, process.setSourceMapsEnabled(isOn)], [
  true,
  false,
]);
await printTable('report setting', (name) => [process.report[name], attributesOf(process.report, name)], [
  'compact',
  'excludeNetwork',
  'reportOnFatalError',
  'reportOnSignal',
  'reportOnUncaughtException',
  'signal',
]);
await printTable('report signal', (signal) => (process.report.signal = signal), [1, 'SIGUSR2']);
await printTable('report', (given) => process.report.writeReport(...given), [
  [1],
  [null],
  ['name', 1],
  ['name', null],
]);
await printTable(
  'env',
  (configurable, writable, enumerable) =>
    Object.defineProperty(process.env, 'A', { value: 1, configurable, writable, enumerable }).A,
  BOTH,
  BOTH,
  BOTH,
);
await printTable('env accessor', (kind) => void Object.defineProperty(process.env, 'A', { [kind]: noop }), [
  'get',
  'set',
]);
await printTable('env name', (name) => ((process.env[name] = null), process.env[name]), ['', 'B']);
await printTable('process', (key) => attributesOf(process, key), [
  'exitCode',
  'argv',
  'argv0',
  'pid',
  'platform',
  'version',
  'features',
  'stdout',
  'config',
]);
console.log(
  attributesOf(Object.getPrototypeOf(process), 'constructor'),
  process._exiting,
  process.stdout._isStdio,
  tty.isatty(99),
);
console.log(
  Object.keys(process.resourceUsage()),
  Object.keys(process).includes('title'),
  'execve' in process,
);
process.stdout.write('68690a', 'hex');
process.stdout.write('');
process.stdout.write(Buffer.from('two\nlines\n'));
await printTable('styleText', (validateStream) => util.styleText('red', 'text', { validateStream }), BOTH);
process.env.FORCE_COLOR = '1';
await printTable('forced colour', () => util.styleText('red', 'text'));
delete process.env.FORCE_COLOR;
console.log(util.debuglog('none').enabled);

// Warnings.
const warnings = [];
process.on('warning', (warning) => warnings.push([warning.message, { ...warning }]));
const warningsOf =
  (action) =>
  async (...given) => {
    await new Promise(setImmediate);
    warnings.length = 0;
    action(...given);
    await new Promise(setImmediate);
    return warnings;
  };
await printTable(
  'warning',
  warningsOf((type, code) => process.emitWarning('text', type, code)),
  [...ANY, '', { type: 'T', code: 'C', detail: 'D' }, { detail: 1 }],
  [undefined, 'CODE', 1, noop],
);
await printTable(
  'error as warning',
  warningsOf(() => process.emitWarning(new RangeError('own'), 'T', 'C')),
);
await printTable('invalid warning', () => process.emitWarning(1).code);
process.on('uncaughtException', ({ name }) => warnings.push(`thrown ${name}`));
const deprecated = util.deprecate(noop, 'old');
for (const setting of ['noDeprecation', 'throwDeprecation']) {
  process[setting] = true;
  await printTable(
    setting,
    warningsOf((type) => process.emitWarning('text', type)),
    ['DeprecationWarning', { type: 'DeprecationWarning' }, 'Other'],
  );
  await printTable(setting, warningsOf(deprecated));
  process[setting] = false;
}
await printTable(
  'deprecate',
  warningsOf((code) => {
    for (const Old of [function one() {}, function two() {}].map((each) => util.deprecate(each, 'old', code)))
      void [new Old(), Old()];
  }),
  [undefined, 'OLD', 1],
);
await printTable(
  'console',
  warningsOf((name) => console[name]('label')),
  ['countReset', 'count', 'count', 'countReset', 'count', 'timeEnd', 'time', 'time'],
);
await printTable(
  'delay',
  warningsOf((ms) => clearTimeout(setTimeout(noop, ms))),
  [2 ** 31 - 1, 2 ** 31],
);
await printTable(
  'url',
  warningsOf((url) => require('node:url').parse(url)),
  [
    'http://host/a',
    'http://host/:a',
    'http://host:80/:a',
    'http://host/:a/http://b:c',
    ' git+ssh://user@host:12ab/c',
  ],
);
await printTable(
  'assert.fail',
  warningsOf((given) => require('node:assert').throws(() => require('node:assert').fail(...given))),
  [['one'], [1, 2]],
);
await printTable(
  'sys',
  warningsOf(() => require('node:sys')),
);
await printTable(
  'isArray',
  warningsOf(() => util.isArray([])),
);
