import { expect, it } from 'vitest';
import { durationValue } from './option-values.ts';

it.each([
  ['1us', 1],
  ['12.25ms', 12_250],
  [' \u200b2m\r\u0000', 120e6],
  ['1m30s', 90e6],
  ['2min', 120e6],
  ['1000h', 3.6e12],
])('parses the duration %j', (text, micros) => {
  expect(durationValue('--for', text)).toBe(micros);
});

it.each([
  ['takes a duration with its unit', ['5', '5d', '-5s', '5s5', '1 5s']],
  ['must be longer than zero', ['0s', '0.4us']],
  ['can be at most 1000h', ['1000.001h']],
])('says that an option %s', (message, texts) => {
  for (const text of texts) expect(() => durationValue('--for', text)).toThrow(`--for ${message}`);
});
