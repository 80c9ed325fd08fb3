import { expect, it } from 'vitest';
import { bytesOf, patch } from './patch.ts';

it('follows a replaced prototype, and leaves a method that others can replace', () => {
  const target = Object.create({ greet: () => 'old' }) as { greet(): string };
  patch(target, 'greet', (_self, _args, original) => `${String(original())}!`);
  Object.setPrototypeOf(target, { greet: () => 'new' });
  expect(target.greet()).toBe('new!');
  expect(target.greet.name).toBe('greet');
  expect(Object.getOwnPropertyDescriptor(target, 'greet')).toMatchObject({
    writable: true,
    configurable: true,
    enumerable: true,
  });
});

it.each([
  [['é'], 'c3a9'],
  [['é', 'latin1'], 'e9'],
  [['é', 'buffer'], 'c3a9'],
  [[Uint8Array.of(1, 2)], '0102'],
  [[null], ''],
])('reads the arguments %j as the bytes %j', (args, hex) => {
  expect(bytesOf(args).toString('hex')).toBe(hex);
});
