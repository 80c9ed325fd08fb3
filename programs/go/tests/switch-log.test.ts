import { expect, it } from 'vitest';
import { SwitchLog } from './switch-log.ts';

/** Describes the preemptions of some goroutines, one after the other, before `failing` fails. */
function switchesOf(ids: readonly number[], failing: number) {
  const log = new SwitchLog([ids.length]);
  const own = { name: 'bank.Deposit', place: 'bank/account.go:20' };
  for (const [at, id] of ids.entries())
    log.add({ position: at + 1, test: null, goroutine: { id, reason: 'runnable', frames: [own], own } });
  return log.describe(0, { stops: ids.length, goroutine: failing }, 'TestDeposit');
}

it('ends with the goroutine that fails, which may never have stopped', () => {
  expect(switchesOf([7], 8)).toEqual([
    'goroutine 7 is preempted at bank.Deposit (bank/account.go:20)',
    'goroutine 8 fails',
  ]);
});

it('names no goroutine as the cause of a timeout or a leak', () => {
  expect(switchesOf([7, 8], 0).at(-1)).toMatch(/^goroutine 8 is preempted/);
});

it('shows nothing if only the failing goroutine has run', () => {
  expect(switchesOf([7, 7], 7)).toEqual([]);
});
