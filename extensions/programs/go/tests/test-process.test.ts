import { expect, it, onTestFinished } from 'vitest';
import { beat, heartbeat } from '../../../../platform/watchdog/heartbeat.ts';
import { TestProcess } from './test-process.ts';
import { TEST_EVENTS } from './test-tracker.ts';

type ReportEvent = (address: number, size: number, event: number) => void;

/** Returns the function with which a mock of Go's process reports an event of its one test. */
function reporter() {
  const go = {
    steering: { strategy: {}, beginTest: () => undefined },
    linux: {
      memory: { slice: () => Buffer.from('TestSum') },
      refused: new Set(),
      missing: new Set(),
      running: { kernel: { now: 0 } },
    },
  };
  let event: ReportEvent;
  const create = ({ imports }: { imports: { tests: { event: ReportEvent } } }) => {
    ({ event } = imports.tests);
    return go;
  };
  new TestProcess(create, new Set(), { failures: [] }).tracker.addTest('TestSum');
  return (number: number) => event(0, 0, number);
}

it('restarts the limit of CPU time whenever a test changes its state, but not at a failed check', () => {
  onTestFinished(() => beat(false));
  const report = reporter();
  const withoutRestart = TEST_EVENTS.filter((_event, number) => {
    const [before] = heartbeat;
    report(number);
    return heartbeat[0] === before;
  });

  expect(withoutRestart).toEqual(['fails']);
});
