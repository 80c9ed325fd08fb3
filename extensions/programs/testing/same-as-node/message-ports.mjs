// Message ports are event targets with the methods of an emitter, and validate their arguments.
import { inspect } from 'node:util';
import { BroadcastChannel, MessageChannel, MessagePort, receiveMessageOnPort } from 'node:worker_threads';
import { outcomeOf } from './outcomes.lib.mjs';

const pause = () => new Promise((done) => setTimeout(done, 20));
const { port1, port2 } = new MessageChannel();
port1.on('message', (data) => console.log('on', data));
port1.onmessage = ({ constructor, data, ports, target }) =>
  console.log(constructor.name, data, ports.length, target === port1);
port1.addEventListener('message', { handleEvent: ({ type }) => console.log(type) }, { once: true });
port2.postMessage('first');
port2.postMessage('second');
await pause();
console.log(port1 instanceof EventTarget, port1.hasRef(), port2.hasRef(), port1.listenerCount('message'));

const other = new MessageChannel();
const listed = [port1, other.port1, other.port1];
for (const given of [
  [],
  [1, 5],
  [1, { transfer: 5 }],
  [1, listed.slice(0, 1)],
  [1, listed.slice(1)],
  [{ deep: new Map([['port', other.port1]]) }],
])
  console.log(outcomeOf(() => port1.postMessage(...given)));
for (const make of [() => new MessagePort(), () => receiveMessageOnPort({}), () => structuredClone(port1)])
  console.log(outcomeOf(make));

port2.once('message', ({ deep }) => deep.get('port').postMessage('through'));
other.port2.on('message', (data) => console.log(data));
port1.postMessage({ deep: new Map([['port', other.port1]]) }, [other.port1]);
await pause();
console.log(outcomeOf(() => port1.postMessage(1, [other.port1])));

for (const port of [port1, port2])
  port.addEventListener('close', ({ constructor }) => console.log(constructor.name));
port1.postMessage('last');
port2.on('message', (data) => console.log(data));
port1.close();
await pause();
console.log(port1.postMessage('late'));
other.port2.close();

const [one, two] = [new BroadcastChannel('news'), new BroadcastChannel('news')];
two.onmessage = ({ data, target }) => console.log(data, target === two);
one.postMessage('to all');
await pause();
console.log(one instanceof EventTarget, inspect(one), Object.prototype.toString.call(one));
console.log(outcomeOf(() => BroadcastChannel.prototype.name));
for (const each of [one, two]) each.close();
// A closed port does not keep the program alive.
one.ref();

const nothing = { *[Symbol.iterator]() {} };
for (const options of [
  null,
  {},
  { transfer: null },
  { transfer: nothing },
  '',
  1,
  { transfer: 1 },
  { transfer: '' },
])
  try {
    console.log(structuredClone({ value: 1 }, options));
  } catch ({ code, message }) {
    console.log(code, message);
  }
