import { expect, it } from 'vitest';
import { onLocalhost } from './local-ports.ts';

it.each([undefined, 1, 65_535])('accepts localhost: %s', (from) => {
  expect(onLocalhost('redis', from, 6379)).toEqual(
    from === undefined ? {} : { localhost: { from, to: 6379 } },
  );
});

it.each([0, 1.5, 65_536])('rejects localhost: %s', (from) => {
  expect(() => onLocalhost('redis', from, 6379)).toThrow('redis: localhost must be a port, such as 6379');
});
