// The fields of timers, the legacy timer functions, and the options of `timers/promises`.
import { getEventListeners } from 'node:events';
import timers from 'node:timers';
import promises from 'node:timers/promises';
import { inspect, promisify } from 'node:util';
import { ANY, callbackOf, noop, printTable } from './tables.lib.mjs';

const active = () => process.getActiveResourcesInfo().filter((name) => /Timeout|Immediate/.test(name));
const fieldsOf = (timer) => [
  timer._idleTimeout,
  timer._repeat,
  timer._timerArgs,
  timer._argv,
  timer._destroyed,
  timer.hasRef(),
  active(),
];

await printTable(
  'delay',
  (name, delay) => {
    const timer = timers[name](noop, delay);
    return [fieldsOf(timer), fieldsOf(timer.close())];
  },
  ['setTimeout', 'setInterval'],
  [undefined, 0.5, 1.5, '7', 2 ** 31 - 1, 2 ** 31],
);
await printTable('callback', (name) => timers[name]('text'), ['setTimeout', 'setImmediate']);
await printTable(
  'reference',
  (name, values) => {
    const timer = timers[name](noop, ...values);
    return [
      fieldsOf(timer.unref()),
      fieldsOf(timer.ref()),
      timer[Symbol.dispose](),
      fieldsOf(timer),
      inspect(timer).match(/_idlePrev: \w+|refed\)]?: \w+/g),
    ];
  },
  ['setTimeout', 'setImmediate'],
  [[], [1, 2]],
);
await printTable(
  'clear by id',
  (convert, at) => {
    const pair = [setTimeout(noop, 9), setTimeout(noop, 9)];
    const ids = pair.map(Number);
    clearTimeout(convert(Number(pair[at])));
    return [ids[at] === Number(pair[at]), pair.map((each) => each._destroyed), pair.forEach(clearTimeout)];
  },
  [Number, String, Array.of],
  [0, 1],
);
await printTable(
  'clear',
  (name, value) => timers[name](value),
  ['clearTimeout', 'clearImmediate'],
  [undefined, null],
);
await printTable(
  'in callback',
  async (method) => {
    let timer;
    const inside = await callbackOf(
      (done) => (timer = setTimeout(() => done(timer[method]()._destroyed, active().length > 0), 1)),
    );
    return [inside, timer._destroyed, timer.close()._idleTimeout];
  },
  ['ref', 'unref', 'close', 'refresh'],
);
await new Promise(setImmediate);
console.log(fieldsOf(setTimeout(noop, 1).close().refresh()));
setTimeout(noop, 1)._onTimeout = null;
await promises.setTimeout(2);

const waits = {
  timeout: (options) => promises.setTimeout(1, 'value', options),
  immediate: (options) => promises.setImmediate('value', options),
  async interval(options) {
    const ticks = promises.setInterval(1, 'value', options);
    return [await ticks.next(), await ticks.next(), await ticks.return()];
  },
};
const names = Object.keys(waits);
await printTable('options', (name, options) => waits[name](options), names, [
  null,
  1,
  { ref: 1 },
  ...ANY.map((signal) => ({ signal })),
]);
await printTable('invalid delay', () => promises.setTimeout('1'));
await printTable(
  'abort',
  async (name, when) => {
    const controller = new AbortController();
    if (when === 'before') controller.abort('why');
    const waiting = waits[name]({ signal: controller.signal });
    if (when === 'during') controller.abort('why');
    return [
      await waiting.catch(({ code, cause }) => [code, cause]),
      getEventListeners(controller.signal, 'abort').length,
    ];
  },
  names,
  ['before', 'during', 'never'],
);
const keepAlive = setInterval(noop, 1);
await printTable(
  'ref',
  (name, ref) => {
    const before = active().length;
    return Promise.all([waits[name]({ ref }), active().length - before]);
  },
  names,
  [undefined, false],
);
clearInterval(keepAlive);
// Ticks that a busy consumer has missed are yielded without a wait.
const ticks = promises.setInterval(1, 'tick');
await ticks.next();
await promises.setTimeout(5);
console.log(await Promise.race([ticks.next(), promises.setImmediate('late')]), await ticks.return());
const { scheduler } = promises;
await printTable(
  'scheduler',
  (name, isBound) => scheduler[name].call(isBound ? scheduler : {}, 1),
  ['wait', 'yield'],
  [false, true],
);
console.log([setTimeout, setImmediate].map((each) => promisify.custom in { ...each }));
