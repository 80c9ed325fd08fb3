import real from 'node:vm';
import { expect, it, onTestFinished, vi } from 'vitest';
import { inProgram, logsOfCode } from '../testing/in-program.ts';
import { vm } from './vm.ts';

it.each([
  [30, 5000],
  [6000, 6000],
])(
  'gives a script with a timeout of %i ms %i real ms, and then advances the clock by the timeout',
  (timeout, realMs) => {
    const run = vi.spyOn(real, 'runInContext').mockImplementation(() => {
      throw Object.assign(new Error(), { code: 'ERR_SCRIPT_EXECUTION_TIMEOUT' });
    });
    onTestFinished(() => run.mockRestore());
    return inProgram(({ kernel }) => {
      const before = kernel.now;
      expect(() => vm.runInContext('', {}, { timeout })).toThrow(`timed out after ${timeout}ms`);
      expect(run.mock.lastCall?.[2]).toEqual({ timeout: realMs });
      expect(kernel.now - before).toBe(timeout * 1000);
    });
  },
);

it('refuses context extensions', async () => {
  const code = "require('vm').compileFunction('', [], { contextExtensions: [{}] })";
  await expect(logsOfCode(code)).rejects.toThrow('uses vm.compileFunction with contextExtensions');
});
