import * as childProcess from 'node:child_process';
import * as crypto from 'node:crypto';
import * as inspector from 'node:inspector';
import Module, { createRequire } from 'node:module';
import { Socket } from 'node:net';
import * as repl from 'node:repl';
import * as tls from 'node:tls';
import * as traceEvents from 'node:trace_events';
import * as v8 from 'node:v8';
import * as vm from 'node:vm';
import { WASI } from 'node:wasi';
import { describe, test } from 'node:test';

declare const WebAssembly: { compileStreaming(source: unknown): unknown };

const bindingOf = Reflect.get(process, 'binding') as (
  name: string,
) => Readonly<Record<string, () => unknown>>;
/**
 * Calls of Node APIs that are not simulated, keyed by the name that their error message gives. Each ends the
 * run, even if the program catches the error.
 */
const USES: Readonly<Record<string, () => unknown>> = {
  'child_process.spawn': () => childProcess.spawn('true'),
  'child_process.exec': () => childProcess.exec('true'),
  'child_process.execFile': () => childProcess.execFile('true'),
  'child_process.execFileSync': () => childProcess.execFileSync('true'),
  'child_process.execSync': () => childProcess.execSync('true'),
  'child_process.spawnSync': () => childProcess.spawnSync('true'),
  'tls.TLSSocket.renegotiate': () => new tls.TLSSocket(new Socket()).renegotiate({}, () => {}),
  'inspector.open': () => inspector.open(),
  'inspector.Session': () => new inspector.Session(),
  'repl.start': () => repl.start(),
  'module.register': () => (Reflect.get(Module, 'register') as (file: string) => void)('./loader.js'),
  'process.abort': () => process.abort(),
  "process.binding('fs').open": () => bindingOf('fs')['open']?.(),
  'process.kill with SIGSTOP': () => process.kill(process.pid, 'SIGSTOP'),
  'DatabaseSync.createSession': () => {
    const { DatabaseSync } = createRequire(import.meta.url)('node:sqlite') as {
      DatabaseSync: new (file: string) => { createSession(): unknown };
    };
    return new DatabaseSync(':memory:').createSession();
  },
  'test.test': () => test('nothing'),
  'test.describe': () => describe('nothing'),
  'trace_events.createTracing': () => traceEvents.createTracing({ categories: ['node'] }),
  'v8.writeHeapSnapshot': () => v8.writeHeapSnapshot(),
  'v8.takeCoverage': () => v8.takeCoverage(),
  'vm.measureMemory': () => vm.measureMemory(),
  'wasi.WASI': () => new WASI({ version: 'preview1' }),
  'crypto.setEngine': () => crypto.setEngine('other'),
  'crypto.setFips': () => crypto.setFips(true),
  'Atomics.wait': () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0),
  'WebAssembly.compileStreaming': () => WebAssembly.compileStreaming(fetch('http://server')),
};

/** The names of the APIs that the test iterates over. */
export const names = Object.keys(USES);

try {
  USES[process.env['USED'] ?? '']?.();
} catch {
  console.log('the program goes on');
}
