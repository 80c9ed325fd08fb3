import { expect, it } from 'vitest';
import { manualWorld } from '../../testing/manual-world.ts';
import { scriptedProcess, scriptedProgram } from '../../testing/scripted-process.ts';
import { completionOfDeployment, validateDeployment, validateNextVersion } from './deployment-steps.ts';

it.each([
  ['a', 'must be a list'],
  [['a', 1], 'must be a list'],
  [['a', ['x']], "names 'x', and"],
  [['a', ['b', 'b']], "'b' twice"],
])('rejects the steps %j', (steps, message) => {
  expect(validateDeployment(steps, ['a', 'b'])).toContain(message);
});

it('accepts a next version only for a pure process', () => {
  const [process, program] = [scriptedProcess({}), scriptedProgram()];
  for (const node of [{ process }, { next: 1 }, { process, next: process }])
    expect(validateNextVersion('a', node)).toBeNull();
  for (const node of [
    { process, next: program },
    { process: program, next: process },
  ])
    expect(validateNextVersion('a', node)).toContain('runs a program');
  expect(validateNextVersion('a', { process, next: 1 })).toContain('must be a process');
  for (const name of ['start', 'step'])
    expect(validateNextVersion('a', { process, next: { ...process, [name]: 1 } })).toContain(
      `no function ${name}`,
    );
});

it.each([
  [['next', 'migrated'], 1],
  [['old', 'migrated'], 0],
  [['next', 'migrating'], 0],
] as const)('decides whether the versions %j complete a deployment', (versions, times) => {
  const { view, report, exercised } = manualWorld({ version: (node) => versions[node] });
  completionOfDeployment.monitor(view, report, new Set()).onEnd?.();
  expect(exercised).toHaveLength(times);
});
