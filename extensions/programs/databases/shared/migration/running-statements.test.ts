import { expect, it } from 'vitest';
import { RunningStatements } from './running-statements.ts';

it('remembers whether the statements of two clients have overlapped', () => {
  const [statements, ann, bob] = [new RunningStatements(), {}, {}];
  const after = (step: 'start' | 'end', client: object) => {
    statements[step](client);
    return { isRunning: statements.isRunning, wereConcurrent: statements.wereConcurrent };
  };
  expect({
    annStarts: after('start', ann),
    annEnds: after('end', ann),
    bobStarts: after('start', bob),
    annOverlaps: after('start', ann),
    bobEnds: after('end', bob),
    annStartsAgain: after('start', ann),
  }).toEqual({
    annStarts: { isRunning: true, wereConcurrent: false },
    annEnds: { isRunning: false, wereConcurrent: false },
    bobStarts: { isRunning: true, wereConcurrent: false },
    annOverlaps: { isRunning: true, wereConcurrent: true },
    bobEnds: { isRunning: true, wereConcurrent: true },
    annStartsAgain: { isRunning: true, wereConcurrent: true },
  });
});
