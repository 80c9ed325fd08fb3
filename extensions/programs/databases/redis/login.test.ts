import { expect, it } from 'vitest';
import { credentialsIn } from './login.ts';

it.each([
  ['auth secret', { at: 1, values: ['secret'] }],
  ['AUTH app secret', { at: 1, values: ['app', 'secret'] }],
  ['hello 3 auth app secret setname web', { at: 3, values: ['app', 'secret'] }],
  ['HELLO 2 SETNAME auth AUTH app secret', { at: 5, values: ['app', 'secret'] }],
  ['hello 3 setname auth', null],
  ['hello 3 auth app', null],
  ['auth', null],
  ['mset a auth b c', null],
])('finds the credentials of %s', (command, credentials) => {
  expect(credentialsIn(command.split(' '))).toEqual(credentials);
});
