import { expect, it } from 'vitest';
import { measureFormatOf } from './measure-name.ts';

it.each([
  ['lockWaitMs', 'lock wait', '1.5 s'],
  ['waitMicros', 'wait', '1.5 ms'],
  ['sentMsgs', 'sent msgs', '1,500'],
])('takes the unit of %s from its end', (name, label, text) => {
  const found = measureFormatOf(name);
  expect(found.label).toEqual(label);
  expect(found.format(1500)).toEqual(text);
});
