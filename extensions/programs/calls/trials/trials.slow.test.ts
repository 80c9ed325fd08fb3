import { expect, it } from 'vitest';
import { SECOND } from '../../../../exports/index.ts';
import { loadPrograms } from '../../runtime/load-programs.ts';
import { NEVER_FIRES, cancellableJobs, trialRun } from './testing/cancellable-jobs.ts';

it.each([true, false])('a trial cancels a job in SQLite that a timer has read (bug: %s)', async (hasBug) => {
  const { violation } = await trialRun(cancellableJobs('sqlite', { hasBug }));
  expect(violation?.property).toBe(hasBug ? NEVER_FIRES : undefined);
});

it('a scenario file gets neither trials nor a shorter recovery', async () => {
  const system = cancellableJobs('sqlite', { hasBug: false });
  await loadPrograms(system);
  const summaryOf = (isForFile: boolean): readonly unknown[] => {
    const { plan, span } = system.generate(1, undefined, {}, isForFile);
    return [plan.requests.some(({ after }) => after !== undefined), span.recovery < 40 * SECOND];
  };
  expect(summaryOf(false)).toEqual([true, true]);
  expect(summaryOf(true)[0]).toBe(false);
  expect(system.generate(1, undefined, {}, true).span).toEqual(system.generate(2, undefined, {}, true).span);
});
