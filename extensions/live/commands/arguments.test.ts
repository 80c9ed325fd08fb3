import { expect, it } from 'vitest';
import { readArguments } from '../../../cli/testing/read-arguments.ts';

it('rejects a second configuration of a controller', () => {
  const argv = ['controller', '--config', 'a', '--config', 'b'];
  expect(() => readArguments(argv, { version: '1.2.3', colours: false })).toThrow('--config is given twice');
});
