import { expect, it } from 'vitest';
import { RunningStatements } from './running-statements.ts';

it('remembers whether the statements of two clients have overlapped', () => {
  const [statements, ann, bob] = [new RunningStatements(), {}, {}];
  const after = (step: 'start' | 'end', client: object) => {
    statements[step](client);
    return [statements.isRunning, statements.wereConcurrent];
  };
  expect([
    after('start', ann),
    after('end', ann),
    after('start', bob),
    after('start', ann),
    after('end', bob),
    after('start', ann),
  ]).toEqual([
    [true, false],
    [false, false],
    [true, false],
    [true, true],
    [true, true],
    [true, true],
  ]);
});
