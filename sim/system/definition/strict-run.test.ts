import { expect, it } from 'vitest';
import { specOf } from '../../testing/scripted-run.ts';
import { run } from '../../world/run.ts';
import { strictly } from './strict-run.ts';
import type { StepObserver } from './strict-run.ts';

const impure: StepObserver = (step, called) => {
  for (const name of ['Date.now', 'Math.random']) called({ name, remedy: '', at: new Error() });
  return step();
};

it('rejects the first impure call of a process, even if the step then throws', () => {
  for (const script of [{}, { start: (self: number) => BigInt(self / 2) }])
    expect(() => run(strictly(specOf({ script, programs: { a: {} } }), impure))).toThrow(
      'b calls Date.now when it starts',
    );
});
