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

/** Adds the stop of a goroutine at the line whose number is the stop's position. */
function addStop(log: SwitchLog, position: number, id: number, stall = 0) {
  const own = { name: 'a.f', place: `a/a.go:${position}` };
  log.add({ position, test: null, stall, goroutine: { id, reason: 'chan send', frames: [own], own } });
}

it('shows the switches before the last stop of each stuck goroutine, and marks the gap between them', () => {
  const log = new SwitchLog([2, 5000]);
  for (const position of [1, 2, 3, 5000, 5001]) addStop(log, position, position);
  const lines = log.describe(0, { stops: 5000, goroutine: 0, earlier: [2] }, null);

  expect(lines.map((line) => line.split(' waits')[0])).toEqual([
    'goroutine 1',
    'goroutine 2',
    '…',
    'goroutine 5000',
  ]);
});

it('names the stalls long before a failure, and those that have not ended', () => {
  const log = new SwitchLog([5000]);
  addStop(log, 1, 7, 2000);
  addStop(log, 2, 8, 8000);
  log.goroutineRuns({ goroutine: 7, stops: 2 });
  addStop(log, 5000, 9, 1000);
  log.goroutineRuns({ goroutine: 8, stops: 5001 });

  expect({ stall: log.wants(1, true), other: log.wants(1, false) }).toEqual({ stall: true, other: false });
  expect(log.describeStalls(0, { stops: 5000, goroutine: 9 }, null)).toEqual([
    'goroutine 7 for 2 ms at a.f (a/a.go:1)',
    'goroutine 8 for 8 ms at a.f (a/a.go:2); still stalled at the failure',
    'goroutine 9 for 1 ms at a.f (a/a.go:5000)',
  ]);
});
