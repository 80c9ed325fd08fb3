// The available signals, and their effect on a program with and without a listener.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import net from 'node:net';
import os from 'node:os';
import { printOutcomes } from './outcomes.lib.mjs';

const child = spawn(process.execPath, ['-e', 'setTimeout(() => {}, 60000)']);
await once(child, 'spawn');
printOutcomes({
  'no such signal': () => process.kill(process.pid, 'SIGNOTHING'),
  'no such number': () => process.kill(process.pid, 300),
  'no process': () => process.kill('this one'),
  'in small letters': () => process.kill(process.pid, 'sigterm'),
  'to look for it': () => process.kill(process.pid, 0),
  'a child, no such signal': () => child.kill('SIGNOTHING'),
  'a child, nothing': () => child.kill(null),
  'a child, in small letters': () => child.kill('sighup'),
});
console.log(await once(child, 'exit'), child.signalCode, child.killed);

process.once('SIGUSR2', (...given) => console.log(given));
process.kill(process.pid, 'SIGUSR2');
process.kill(process.pid, 'SIGWINCH');
await new Promise((resolve) => setTimeout(resolve, 50));

printOutcomes({
  'an odd process': () => os.getPriority('this one'),
  'an odd priority': () => os.setPriority(0, 20),
  'a name as bytes': () => os.userInfo({ encoding: 'buffer' }).username,
  'families as text': () => net.setDefaultAutoSelectFamily('yes'),
  'no time for them': () => net.setDefaultAutoSelectFamilyAttemptTimeout(0),
});
net.setDefaultAutoSelectFamily(false);
net.setDefaultAutoSelectFamilyAttemptTimeout(5);
console.log(net.getDefaultAutoSelectFamily(), net.getDefaultAutoSelectFamilyAttemptTimeout());
const last = spawn(process.execPath, [
  '-e',
  'process.kill(process.pid, "SIGINT"); console.log("still there")',
]);
last.stdout.on('data', (text) => console.log(String(text)));
console.log(await once(last, 'exit'));
