// A child's output is drained even without a reader, and its spawn arguments are validated first.
import { fork, spawn } from 'node:child_process';
import { once } from 'node:events';
import timers from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { printOutcomes } from './outcomes.lib.mjs';

const child = spawn(process.execPath, ['-e', 'console.log("a word")']);
console.log(child.spawnfile === process.execPath, child.spawnargs.length);
const events = [];
for (const name of ['end', 'finish', 'close'])
  child.stdout.on(name, (...given) => events.push(name, ...given));
child.on('exit', () => events.push('exit'));
console.log(await once(child, 'close'), events.join(' '));

const start = [process.execPath, ['-e', '']];
printOutcomes({
  'no file': () => spawn(''),
  'a number': () => spawn(5),
  'arguments as text': () => spawn(process.execPath, '-e'),
  'an odd directory': () => spawn(...start, { cwd: 5 }),
  'an odd time': () => spawn(...start, { timeout: -1 }),
  'an odd signal': () => spawn(...start, { killSignal: 'SIGNOTHING' }),
  'something to stop it': () => spawn(...start, { signal: 'stop' }),
  'options as text': () => fork('child.mjs', [], 'silent'),
  'no way to talk': () => fork('child.mjs', [], { stdio: ['pipe', 'pipe', 'pipe'] }),
  'a thread of a number': () => new Worker(5),
  'a timer of text': () => setTimeout('code'),
  'at once, nothing': () => setImmediate(null),
  'since a number': () => process.hrtime(5),
  'since one number': () => process.hrtime([5]),
  'less than nothing': () => process.cpuUsage({ user: 0, system: -1 }),
  'a hidden variable': () => Object.defineProperty(process.env, 'hidden', { value: 1 }),
});
for (const wait of [() => timers.setTimeout('long'), () => timers.setImmediate(0, 5)])
  await wait().catch(({ code, message }) => console.log(code, message));
