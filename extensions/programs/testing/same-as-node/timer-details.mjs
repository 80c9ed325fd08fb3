// The state of timers before, during and after their callback, and the ways to cancel them.
import { inspect } from 'node:util';
import { outcomeOf } from './outcomes.lib.mjs';

const wait = (ms) => new Promise((done) => setTimeout(done, ms));
const seen = [];

// A timeout becomes an interval, and an interval ends.
const repeated = setTimeout(() => seen.push('repeated'), 3);
repeated._repeat = 3;
const once = setInterval(() => seen.push('once'), 3);
once._repeat = null;
await wait(20);
clearInterval(repeated);
console.log(
  seen.filter((each) => each === 'repeated').length > 2,
  seen.filter((each) => each === 'once').length,
);

// An interval is rescheduled after its callback, so a timer that the callback sets fires first.
const order = [];
const interval = setInterval(() => {
  order.push('interval');
  setTimeout(() => order.push('timeout'), 5);
  if (order.length > 2) clearInterval(interval);
}, 5);
await wait(40);
console.log(order.join());

const timer = setTimeout(() => {
  console.log(timer._destroyed, process.getActiveResourcesInfo().includes('Timeout'));
  process.nextTick(() => console.log(timer._destroyed, process.getActiveResourcesInfo().includes('Timeout')));
}, 1);
await wait(10);

// `clearTimeout` does not cancel an immediate.
clearTimeout(setImmediate(() => console.log('immediate')));
await wait(5);
console.log(outcomeOf(() => setTimeout(() => {}, 5n)));

const shown = (value) => inspect(value).replace(/Symbol\((?:asyncId|triggerId|kHasPrimitive)\).*|\d+/g, '');
const waiting = setTimeout(() => {}, 10);
console.log(shown(waiting).split('\n').slice(0, 9).join(''), Boolean(waiting._idleNext));
clearTimeout(waiting);
console.log(waiting._idleTimeout, waiting._onTimeout, waiting._idleNext);
const immediate = setImmediate(() => {}, 'value');
console.log(immediate._argv, immediate._onImmediate === null, immediate._destroyed);
