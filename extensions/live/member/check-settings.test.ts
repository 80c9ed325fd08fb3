import { expect, it, vi } from 'vitest';
import { validateSettings } from './check-settings.ts';

const settingsWith = (others: object) =>
  validateSettings({ machine: { initial: 0 }, members: { a: 'localhost:7001' }, ...others }, 'a');

it('takes each time as text', () => {
  const { timeout, options } = settingsWith({ timeout: '1m', raft: { electionTimeout: '3s' } });
  expect({ timeout, election: options.electionTimeout }).toEqual({ timeout: 60_000, election: 3_000_000 });
  expect(() => settingsWith({ timeout: 'long' })).toThrow('timeout has to be a duration');
});

it('warns of a timeout of Raft that was meant in milliseconds', () => {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  settingsWith({ raft: { electionTimeout: 3000 } });
  const { calls } = warn.mock;
  expect(calls).toEqual([[expect.stringContaining("Did you mean '3s'?")]]);
  warn.mockRestore();
});
