// Generated code, `vm` scripts, assertion messages, channels, async resources and the attributes of replaced built-ins.
import assert from 'node:assert';
import { AsyncResource, createHook, executionAsyncId, triggerAsyncId } from 'node:async_hooks';
import channels from 'node:diagnostics_channel';
import fs from 'node:fs';
import vm from 'node:vm';
import { ANY, attributesOf, noop, printTable } from './tables.lib.mjs';

for (const [owner, key] of [
  [Math, 'random'],
  [Intl, 'Collator'],
  [Intl.Collator.prototype, 'constructor'],
  [Date.prototype, 'getHours'],
  [Date.prototype.setHours, 'length'],
  [fs.ReadStream.prototype, 'constructor'],
  [fs.readFile, 'name'],
  [fs, 'promises'],
  [fs, 'constants'],
  [globalThis, Symbol.toStringTag],
  [globalThis, 'Buffer'],
  [globalThis, 'NaN'],
  [PerformanceResourceTiming.prototype, 'transferSize'],
  [PerformanceResourceTiming.prototype, Symbol.toStringTag],
])
  console.log(key, attributesOf(owner, key));
await printTable('without new', (name) => String(Intl[name]()), ['Collator', 'NumberFormat', 'PluralRules']);
console.log(
  'supportedLocalesOf' in Intl.Locale,
  'format' in new Intl.Collator(),
  new Intl.NumberFormat().format(),
  new FinalizationRegistry(noop).unregister({}),
);
await printTable(
  'wait',
  (value, ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, value, ms),
  [0, 1],
  [-1, 1],
);
await printTable(
  'File',
  (given) => {
    const { lastModified, type } = new File(...given);
    return [type, Math.abs(lastModified - Date.now()) < 60_000 || lastModified];
  },
  [
    [[]],
    [[], 'a'],
    [[], 'a', null],
    [[], 'a', 1],
    [[], 'a', { type: 'a/b' }],
    [[], 'a', { lastModified: 5 }],
  ],
);
const { module, instance } = await WebAssembly.instantiate(Buffer.from('0061736d01000000', 'hex'));
console.log(String(instance), String(await WebAssembly.instantiate(module)));
const { now } = Date;
Date.now = () => 1;
console.log(Date.now(), Date.UTC(1970), new WeakRef(noop).deref());
Date.now = now;
console.log(Date.now() > 1);
class Callable extends Function {}
console.log(
  new Callable('a', 'b', 'return a - b')(3, 1),
  new Callable() instanceof Callable,
  new Callable('return eval("pro" + "cess")')() === process,
);

await printTable('context', (given) => vm.isContext(vm.createContext(given)), [undefined, null, 1, {}]);
const context = vm.createContext({ Math: 'own' });
console.log(
  vm.runInContext(
    'JSON.stringify([Math, Object.getOwnPropertyDescriptor(globalThis, "Date"), "Temporal" in globalThis])',
    context,
  ),
);
vm.runInContext('delete globalThis.Date', context);
console.log(vm.runInContext('typeof Date', vm.createContext(context)));
await printTable(
  'timeout',
  (name, timeout) => new vm.Script('1')[name](...(name === 'runInContext' ? [context] : []), { timeout }),
  ['runInContext', 'runInThisContext'],
  [undefined, 0, '1', 60_000],
);
await printTable(
  'options',
  (options) => [vm.runInThisContext('1', options), vm.runInNewContext('2', {}, options)],
  [undefined, 'name.js', { timeout: -1 }],
);
await printTable('error before timeout', () => vm.runInContext('throw 1', context, { timeout: 60_000 }));
console.log(
  [undefined, context].map((parsingContext) =>
    vm
      .compileFunction('return [a, typeof Math, globalThis.process]', ['a'], { parsingContext })(1)
      .map((each) => each === process || each)
      .join(),
  ),
);
await printTable('assert', (given) => assert(...given), [[], [1], [0, 'why']]);

await printTable('channel', (name) => channels.channel(name) === channels.channel(name), [
  ...ANY,
  Symbol('s'),
]);
await printTable('subscribers', (method) => [channels[method]('own', noop), channels.hasSubscribers('own')], [
  'hasSubscribers',
  'subscribe',
  'unsubscribe',
]);
const tracing = channels.tracingChannel('own');
const { start, end, asyncStart, asyncEnd, error } = tracing;
console.log(
  start === channels.channel('tracing:own:start'),
  channels.tracingChannel({ start, end, asyncStart, asyncEnd, error }).end === end,
);

const parent = new AsyncResource('parent');
for (const options of [undefined, parent.asyncId(), { triggerAsyncId: parent.asyncId() }]) {
  const child = new AsyncResource('child', options);
  console.log(
    child.triggerAsyncId() === executionAsyncId(),
    child.triggerAsyncId() === parent.asyncId(),
    child.runInAsyncScope(() => [
      executionAsyncId() === child.asyncId(),
      triggerAsyncId() === child.triggerAsyncId(),
    ]),
  );
}
const resources = {
  Immediate: (done) => setImmediate(done),
  TickObject: (done) => process.nextTick(done),
  Timeout: (done) => setTimeout(done, 1),
  PROMISE: (done) => Promise.resolve().then(done),
  OwnTimeout(done) {
    const resource = new AsyncResource('OwnTimeout');
    for (const action of [noop, done]) resource.runInAsyncScope(action);
    resource.emitDestroy();
  },
};
async function eventsOf(type, names) {
  let watched;
  const seen = [];
  const hook = createHook({
    init: (id, kind) => (watched ??= kind === type ? id : undefined),
    ...Object.fromEntries(names.map((name) => [name, (id) => id === watched && seen.push(name)])),
  }).enable();
  for (const wait of [resources[type], setImmediate, setImmediate]) await new Promise(wait);
  hook.disable();
  return seen;
}
await printTable(
  'hooks',
  eventsOf,
  ['Immediate', 'TickObject', 'Timeout', 'OwnTimeout'],
  [['before', 'after', 'destroy'], ['after'], ['destroy']],
);
await printTable('hooks', eventsOf, ['PROMISE'], [['promiseResolve']]);
process.on('exit', () => console.log(executionAsyncId()));
