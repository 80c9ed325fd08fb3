import { expect, it } from 'vitest';
import { ExitError, dispatchUncaught, program } from './current.ts';
import { ProgramDriver, runToEnd } from './settle.ts';

/** A run of five events, of which the second and the fourth continue asynchronously. */
function fiveEvents() {
  const run = {
    log: '',
    events: 0,
    unsettled: false,
    step() {
      if (run.events === 5) return false;
      run.log += String((run.events += 1));
      run.unsettled = run.events % 2 === 0;
      if (run.unsettled) queueMicrotask(() => process.nextTick(() => (run.log += '~')));
      return true;
    },
    settle() {
      run.log += '.';
      run.unsettled = false;
    },
  };
  return run;
}

it('handles as many events as requested, ends each step after its ticks, and restores the process', async () => {
  const hooks = () => [Reflect.get(process, 'emitWarning'), process.listeners('uncaughtException')];
  const [run, before] = [fiveEvents(), hooks()];
  const driver = new ProgramDriver(run);
  const seen: unknown[] = [];
  for (const events of [2, 1, 3]) seen.push(await driver.advance(events), run.log);
  driver.end();
  expect(seen).toEqual([true, '12~.', true, '12~.3', false, '12~.34~.5']);
  expect(hooks()).toEqual(before);
});

it.each([
  [false, '12'],
  [true, ''],
])('runs the first steps at once unless the run has programs: %s', async (hasPrograms, atOnce) => {
  const run = Object.assign(fiveEvents(), { hasPrograms });
  const [ended, log] = [runToEnd(run), run.log];
  await ended;
  expect(log).toEqual(atOnce);
  expect(run.log).toBe('12~.34~.5');
});

it.each<unknown>(['e', new Error('e')])('rejects with an error if the simulator throws %o', async (error) => {
  const settle = () => {
    throw error;
  };
  await expect(runToEnd(Object.assign(fiveEvents(), { settle }))).rejects.toEqual(new Error('e'));
});

it('between steps, swallows only the error that unwinds an ended program', () => {
  expect(program).toThrow(ExitError);
  expect([new ExitError(), new Error()].map((error) => dispatchUncaught(error, null))).toEqual([true, false]);
});
