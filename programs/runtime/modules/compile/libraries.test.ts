import { expect, it, vi } from 'vitest';
import { library } from './libraries.ts';

vi.mock('node:module', () => ({
  createRequire: () => () => {
    throw new Error('Cannot find native binding. npm has a bug related to optional dependencies');
  },
}));

it('says that a missing binary is one of Lockstep, and why it may not have been installed', () => {
  expect(() => library('oxc-transform')).toThrow(/Lockstep's dependency oxc-transform .* node-version/);
});
