import { expect, it } from 'vitest';
import { queueAddress, withoutPasswords } from './queue-address.ts';

it('shows an address without its user, password and options', () => {
  const url = 'postgresql://user:secret@queue.example:5/seeds?ssl=1';
  expect(queueAddress(`\u00a0${url}`)).toEqual({
    url,
    shown: 'postgresql://queue.example:5/seeds',
    engine: 'postgres',
  });
  expect(queueAddress('rediss://queue.example/').shown).toBe('rediss://queue.example');
  expect(withoutPasswords('redis://a:b@c@one and redis://d@two')).toBe('redis://one and redis://two');
});

it.each(['queue', 'http://queue.example', 'redis:///0'])('rejects the address %s', (text) => {
  expect(() => queueAddress(text)).toThrow('--queue takes the address');
});
