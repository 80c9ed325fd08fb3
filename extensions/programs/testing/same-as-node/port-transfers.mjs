// Transfer lists, the reference state of ports, and broadcast channels within one thread.
import { inspect } from 'node:util';
import { getEnvironmentData, receiveMessageOnPort, setEnvironmentData } from 'node:worker_threads';
import { ANY, callbackOf, eventOf, noop, printTable } from './tables.lib.mjs';

const withChannel =
  (use) =>
  async (...given) => {
    const { port1, port2 } = new MessageChannel();
    try {
      return await use(port1, port2, ...given);
    } finally {
      port1.close();
    }
  };
const LISTS = ANY.filter((value) => value !== noop);
await printTable(
  'list',
  withChannel((one, two, list) => [
    one.postMessage(1, list),
    receiveMessageOnPort(two),
    receiveMessageOnPort(two),
  ]),
  [...LISTS, ...LISTS.map((transfer) => ({ transfer }))],
);
await printTable(
  'no message',
  withChannel((one) => one.postMessage()),
);
await printTable('constructor', () => new MessagePort());
await printTable('not a port', () => receiveMessageOnPort({}));
await printTable('clone', (given) => structuredClone(...given), [
  [],
  [1, null],
  [1, {}],
  [1, { transfer: [] }],
  [1, { transfer: 1 }],
  [1, 1],
]);

const containers = {
  bare: (port) => port,
  array: (port) => [null, port, new Uint8Array(1), port],
  map: (port) =>
    new Map([
      [port, 1],
      [2, { port }],
    ]),
  set: (port) => new Set([1, port]),
  cycle(port) {
    const cycle = { port };
    return Object.assign(cycle, { cycle });
  },
};
await printTable(
  'container',
  withChannel((one, _two, name, isListed) => {
    const copy = structuredClone(containers[name](one), isListed ? { transfer: [one] } : undefined);
    return inspect(copy, { customInspect: false, depth: 2, breakLength: Infinity }).match(
      /MessagePort|Circular \*1|Uint8Array|^\w+\(\d\)/g,
    );
  }),
  Object.keys(containers),
  [true, false],
);
await printTable(
  'transfer',
  withChannel(async (one, two, names) => {
    const { port1: port, port2: peer } = new MessageChannel();
    const { port1: detached } = new MessageChannel();
    structuredClone(0, { transfer: [detached] });
    const parts = { one, port, detached, buffer: new ArrayBuffer(2) };
    one.postMessage('data', { transfer: names.map((name) => parts[name]) });
    const [{ data, ports }] = await callbackOf((done) => (two.onmessage = done));
    peer.postMessage('to the new owner');
    return [data, parts.buffer.byteLength, receiveMessageOnPort(port), ports.map(receiveMessageOnPort)];
  }),
  [[], ['one'], ['port', 'port'], ['port', 'detached'], ['port', 'buffer']],
);
await printTable(
  'unlisted port',
  withChannel((one, two) => structuredClone([one, two], { transfer: [one] })),
);

await printTable(
  'reference',
  withChannel((one) => {
    const other = () => {};
    const steps = [
      ['on', 'other', noop],
      ['on', 'message', noop],
      ['unref'],
      ['on', 'message', other],
      ['ref'],
      ['off', 'message', noop],
      ['off', 'message', other],
    ];
    return steps.map(
      ([name, ...given]) => (one[name](...given), [one.hasRef(), inspect(one).match(/(active|refed): \w+/g)]),
    );
  }),
);
await printTable(
  'pause',
  withChannel(async (one, two) => {
    two.on('message', noop).off('message', noop);
    one.postMessage('kept');
    await new Promise(setImmediate);
    return eventOf(two, 'message');
  }),
);
await printTable(
  'close',
  withChannel(async (one, two) => {
    const seen = [];
    for (const message of [1, 2]) one.postMessage(message);
    two.on('message', (message) => seen.push(message)).start();
    seen.push(receiveMessageOnPort(two));
    await Promise.all([callbackOf((done) => one.close(done)), eventOf(two, 'close')]);
    await new Promise(setImmediate);
    two.ref();
    return [seen, two.postMessage(3), Boolean(two.hasRef()), inspect(two).match(/(active|refed): \w+/g)];
  }),
);
await printTable(
  'detached',
  withChannel((one) => {
    structuredClone(one.on('message', noop), { transfer: [one] });
    return [one.off('message', noop).start(), one.postMessage(1)];
  }),
);
await printTable(
  'event',
  withChannel(async (one, _two, name) => {
    const [event] = await callbackOf((done) => (one.addEventListener(name, done), one.emit(name, 1)));
    return [event.type, event.data, event.detail];
  }),
  ['message', 'messageerror', 'other'],
);
await printTable('environment', (value) => (setEnvironmentData('key', value), getEnvironmentData('key')), [
  1,
  undefined,
]);

const channels = ['a', 'a', 'a', 'b'].map((name) => new BroadcastChannel(name));
const [sender, closed, receiver, alone] = channels;
const withoutNext = { [Symbol.iterator]: () => ({}) };
await printTable(
  'no iterator',
  withChannel((port) => port.postMessage(1, { transfer: withoutNext })),
);
await printTable('no name', () => new BroadcastChannel());
await printTable('receiver', () => BroadcastChannel.prototype.close.call({}));
await printTable('broadcast', (given) => alone.postMessage(...given), [[], [Symbol('s')], [1]]);
sender.postMessage('taken');
console.log(channels.map(receiveMessageOnPort));
closed.onmessage = () => console.log('delivered after close');
sender.postMessage('delivered');
closed.close();
console.log((await callbackOf((done) => (receiver.onmessage = done)))[0].data);
await printTable('closed', () => closed.ref().postMessage(1));
await printTable('inspect', (depth) => inspect([sender, closed], { depth }), [0, 1, 2, null]);
for (const each of [sender, receiver, alone]) each.unref().unref().ref().unref();
