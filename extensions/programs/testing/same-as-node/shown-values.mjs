// Dates and functions are printed with their proper types, even without custom inspection.
import assert from 'node:assert';
import { inspect } from 'node:util';
import { outcomeOf } from './outcomes.lib.mjs';

class Day extends Date {}
const noted = Object.assign(new Date(0), { note: 'first' });
const values = [new Date(0), noted, new Day(0), new Date(NaN), () => {}, async () => {}, function* some() {}];
for (const value of values) console.log(inspect(value), inspect(value, { customInspect: false }));
console.log(outcomeOf(() => assert.deepStrictEqual(new Date(0), noted)));
console.log(
  noted.constructor === Date,
  Object.keys(Object.getOwnPropertyDescriptor(Date.prototype, 'constructor')),
);
