import { expect, test } from 'vitest';
import { distinctTasks } from '../../.ci/queue.mjs';

const install = { name: 'install', command: 'npm ci', seconds: 1 };

test('a task that several jobs share runs once', () => {
  expect(distinctTasks([install, { ...install }])).toEqual([install]);
});

test('two different tasks must not have one name', () => {
  expect(() => distinctTasks([install, { ...install, command: 'npm install' }])).toThrow(
    'two different tasks have the name install',
  );
});
