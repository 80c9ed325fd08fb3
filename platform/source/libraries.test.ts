import { Module } from 'node:module';
import { expect, it, onTestFinished, vi } from 'vitest';
import { library } from './libraries.ts';

it("reports a missing native binary as Lockstep's dependency, with the likely reasons", () => {
  // Test files share their modules, so `vi.mock` would come too late.
  const spy = vi.spyOn(Module.prototype, 'require').mockImplementationOnce(() => {
    throw new Error('Cannot find native binding. npm has a bug related to optional dependencies');
  });
  onTestFinished(() => spy.mockRestore());
  expect(() => library('oxc-transform')).toThrow(/Lockstep's dependency oxc-transform .* node-version/);
});
