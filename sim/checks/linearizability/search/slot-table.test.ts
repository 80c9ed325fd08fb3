import { expect, it } from 'vitest';
import { register } from '../models/register.ts';
import { setBit } from './bit-set.ts';
import { SlotTable } from './slot-table.ts';
import { Timeline } from './timeline.ts';

it('finds and moves the writes in sets of several words', () => {
  const timeline = new Timeline(register);
  const slots = new SlotTable(timeline);
  for (let n = 0; n < 40; n += 1)
    slots.arrive(
      timeline.invoke(n > 35 ? { kind: 'write', value: n } : { kind: 'read' }),
      timeline.spanAt(n),
    );
  const bits = new Int32Array(5);
  for (const slot of [1, 33, 36]) setBit(bits, 1, slot);
  setBit(bits, 3, 2);
  expect([36, 37].map((index) => slots.hasOtherTotal(bits, 1, 2, index))).toEqual([false, true]);
  slots.makeTotalOptional(bits, 1, 2);
  expect(slots.operationsInEither(bits, 1, 2)).toEqual([1, 33, 2, 36]);
});
