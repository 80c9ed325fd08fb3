import { expect, it, onTestFinished, vi } from 'vitest';
import { patched } from '../../../testing/patch.ts';
import { preparedDisk } from '../../testing/builders.ts';
import { ControllerFixture, documented } from '../../testing/controllers.ts';
import { recordCalls } from '../../testing/recorded-calls.ts';
import { leaderlessWarning } from './leaderless-warning.ts';
import { controllerSettings } from './testing/warning-driver.ts';
import { WarningTracker } from './warning-tracker.ts';

const DISK = preparedDisk(0);
const WARNING = { kind: 'leaderless', level: 'warning', timeSinceLeader: 0 } as const;
const started = (): ControllerFixture =>
  new ControllerFixture(leaderlessWarning(documented, controllerSettings)).startController(0);

it('dates the reports of a step to its first save, and later reports to their own time', () => {
  const onReport = vi.spyOn(WarningTracker.prototype, 'onReport').mockReturnValue();
  onTestFinished(() => onReport.mockRestore());
  const b = started().saving(0, DISK).pass(5).saving(0, DISK).note(0, WARNING);
  b.raft(0, {}).note(0, WARNING).pass(1).note(0, WARNING).note(0, { kind: 'compacted', index: 1 });
  expect(onReport.mock.calls).toEqual([
    [WARNING, 0, true],
    [WARNING, 0, false],
    [WARNING, 6, false],
  ]);
});

it.each<[string, string[], (b: ControllerFixture) => unknown]>([
  ['a step outside Raft', [], (b) => b.status(0, {})],
  ['a step with a report', ['checkReports'], (b) => b.saving(0, DISK).note(0, WARNING).status(0, {})],
  ['a new leader', ['checkReports', 'onRaftChange', 'checkReports'], (b) => b.raft(0, { leader: 1 })],
  [
    'saved members',
    ['onRaftChange', 'checkReports'],
    (b) => b.saving(0, DISK).release(0, patched(b.controller(0), { 'raft.configuration.members': [] })),
  ],
  ['a crash', ['checkReports'], (b) => b.stop(0)],
  ['a crash during a save', [], (b) => b.saving(0, DISK).stop(0)],
  [
    'a wake-up while two of three save',
    ['checkReports'],
    (b) => b.saving(0, DISK).saving(1, DISK).note(0, WARNING).pass(0),
  ],
])('passes %s to exactly %j', (_, expected, act) => {
  const fixture = started();
  const calls: string[] = [];
  recordCalls(calls, WarningTracker, 'checkReports', 'onRaftChange');
  act(fixture);
  expect(calls).toEqual(expected);
});
