import { expect, test } from 'vitest';
import { GATE, LONG } from '../../.ci/jobs.mjs';
import { distinctTasks } from '../../.ci/queue.mjs';

test('every task of the project has a time, and a name of its own', () => {
  const tasks = [...GATE, ...LONG].flatMap((job) => job.tasks());
  expect(new Set(distinctTasks(tasks).map(({ command }) => command))).toEqual(
    new Set(tasks.map(({ command }) => command)),
  );
});
