import { expect, it, vi } from 'vitest';
import { migrationSucceeds } from './migration-succeeds.ts';

const failed = { kind: 'end', signal: null, exitCode: 1 };
const logged = (text: string, level = 'error') => ({ kind: 'log', level, text });

it.each([
  ['the third failure, once', {}, [failed, failed], 4, ['exit code 1']],
  [
    'the first line of a logged error',
    {},
    [logged('no table\ndetails'), logged('bye', 'info'), failed],
    3,
    ['no table'],
  ],
  ['a thrown error', {}, [logged('no table'), { ...failed, error: { message: 'thrown' } }], 3, ['thrown']],
  ['nothing for a signal', {}, [null, { ...failed, signal: 'SIGKILL' }], 2, []],
  ['nothing for a success', { version: () => 'migrated' }, [{ ...failed, exitCode: 0 }], 3, []],
  ['nothing before the recovery', { now: 9 }, [failed], 3, []],
  ['nothing for a server', { version: () => 'old' }, [failed], 0, []],
])('after two failures, reports %s', (_name, view, notes, checks, errors) => {
  const messages: string[] = [];
  const report = {
    exercise: vi.fn(),
    violate: (_id: string, { message }: { message: string }) => messages.push(message),
  };
  const monitor = migrationSucceeds.monitor(
    { now: 10, recoveryFrom: 10, name: () => 'job', version: () => 'migrating', ...view },
    report,
  );
  for (const note of [failed, logged('earlier'), failed, ...notes]) monitor.onNote?.(0, note);
  expect(report.exercise).toHaveBeenCalledTimes(checks);
  expect(messages).toEqual(errors.map((error) => `job fails repeatedly: ${error}`));
});
