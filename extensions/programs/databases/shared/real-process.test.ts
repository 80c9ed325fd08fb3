import { expect, it, onTestFinished, vi } from 'vitest';
import { signal } from './real-process.ts';

it('tells whether a process exists, and passes other errors on', () => {
  const kill = vi.spyOn(process, 'kill').mockImplementation((pid) => {
    if (pid < 20) return true;
    throw Object.assign(new Error('refused'), { code: pid === 20 ? 'ESRCH' : 'EPERM' });
  });
  onTestFinished(() => kill.mockRestore());
  expect([0, 10, 20].map((pid) => signal(pid, 0))).toEqual([false, true, false]);
  expect(() => signal(30, 0)).toThrow('refused');
});
