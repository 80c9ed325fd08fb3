import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runInThisContext } from 'node:vm';

// Adds members to Node's API as a newer version would, then loads Lockstep, and prints how programs that use them end.

const ADDITIONS = `
  const newer = () => 'leaked';
  const of = (name) => process.getBuiltinModule(name);
  const timer = setTimeout(newer);
  const classes = [Blob, of('net').Server, of('net').Socket, timer.constructor];
  const owners = [globalThis, process, Buffer, of('fs').Dir, of('string_decoder').StringDecoder, ...['crypto', 'util', 'stream', 'os'].map(of)];
  for (const owner of [...owners, ...classes.map((each) => each.prototype)]) owner.newer = newer;
  for (const name of ['http', 'os']) of(name).space = { call: newer };
  Object.defineProperty(of('zlib'), 'newer', { value: newer, enumerable: true });
  Object.defineProperty(URL.prototype, 'newer', { get: newer, configurable: true });
  Object.defineProperty(Math, 'newer', { value: newer.bind(), configurable: true });
  Object.defineProperty(Array, 'filled', { value: () => 'filled', configurable: true });
  globalThis.Newer = class {};
  globalThis.Space = { call: newer };
  Object.defineProperty(globalThis, 'space', { get: () => Space, enumerable: true, configurable: true });
  // A test runner adds these.
  Object.assign(globalThis, { it: Object.assign(() => {}, { each: newer }), window: { status: 200 } });
  URL.prototype.toJSON = function () { return this.newer && this.href; };
`;

const PROGRAMS: Readonly<Record<string, string>> = {
  'an export of a copied module': "require('crypto').newer()",
  'an export, through promisify': "require('util').promisify(require('crypto').newer)()",
  'an export, in a try block': "try { require('util').newer() } catch {}",
  'an export of a shared module': "require('stream').newer()",
  'an export that is not configurable': "require('zlib').newer()",
  'a function of a namespace': "require('http').space.call()",
  'a static method': 'Buffer.newer()',
  'a static method, through promisify': "require('util').promisify(Buffer.newer)()",
  'a method of a shared class': 'new Blob([]).newer()',
  'a getter of a shared class': "new URL('file:///a').newer",
  'an inherited method': "require('http').createServer().newer()",
  'the first static method of a class': "require('string_decoder').StringDecoder.newer()",
  'a function of the language': 'Math.newer()',
  'a method of a simulated class': "new (require('net').Socket)().newer()",
  'a static method of a simulated class': "require('fs').Dir.newer()",
  'a method of an unexported class': 'setTimeout(() => {}).newer()',
  'a missing function': 'process.newer()',
  'a missing function, by another name': 'const { newer: other } = process; other()',
  'a missing function, imported by name': "import { newer } from 'node:os'; setTimeout(() => newer(), 5)",
  'a missing function, in a program that logs the error and exits':
    "try { require('os').newer() } catch (error) { console.error(error); process.exit(1) }",
  'a missing namespace': "require('os').space.call()",
  'a global class': 'new Newer()',
  'a global function': 'newer()',
  'a global namespace': 'Space.call()',
  'a global object': 'space.call()',
  fallbacks:
    "console.log(typeof process.newer, 'newer' in require('os'), typeof Newer, require('os').newer?.())",
  'a crash after a fallback': 'process.newer?.(); ({}).own()',
  'a missing name, after a fallback': 'process.newer?.(); setTimeout(() => ({}).user.name, 5)',
  "a missing list, beside a test runner's global": '/* Count it. */ ({}).rows.length',
  "a missing response, beside a test runner's global": 'typeof window; ({}).response.status',
  "a missing method, named like a test runner's global": '({}).it()',
  'a call by Node': "console.log(new URL('file:///a').toJSON())",
  'a polyfill': 'console.log(Array.filled())',
};

runInThisContext(`{${ADDITIONS}}`, { filename: 'node:newer' });
const { program } = await import('../../../runtime/program.ts');
const { simulate } = await import('../../../script/simulate.ts');

async function outcomeOf(file: string): Promise<string> {
  let logs = '';
  try {
    await simulate(1, async (world) => {
      await world.start('app', program(file, { restart: false }));
      await world.sleep('1s');
      logs = world.logs('app').join();
    });
    return `logs ${logs}`;
  } catch (error) {
    const [, api] = /app uses (.*?), which is not simulated/.exec(String(error)) ?? [];
    return api === undefined ? 'crashed' : `refused ${api}`;
  }
}

const folder = mkdtempSync(join(tmpdir(), 'lockstep-newer-node-'));
const outcomes: Record<string, string> = {};
for (const [at, [name, code]] of Object.entries(PROGRAMS).entries()) {
  const file = join(folder, `${at}.js`);
  writeFileSync(file, code);
  outcomes[name] = await outcomeOf(file);
}
rmSync(folder, { recursive: true });
console.log(JSON.stringify(outcomes));
