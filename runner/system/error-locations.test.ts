import { expect, it } from 'vitest';
import { ImpureProcessError } from '../../sim/index.ts';
import { withErrorLocations } from './error-locations.ts';

/** Returns the error that leaves a process that throws within functions of these names. */
function located(thrown: unknown, ...names: (string | null)[]): unknown {
  const step = (): never => {
    throw thrown;
  };
  const frames = names.map((name, line) => ({
    name,
    position: { file: 'a.ts', line },
    path: import.meta.filename,
  }));
  const { system } = withErrorLocations(
    { system: { nodes: [{ process: { step } }] } } as never,
    () => frames,
  );
  try {
    return system.nodes[0]?.process.step(0, { kind: 'timer', timer: 0 }, 0, {} as never);
  } catch (error) {
    return error;
  }
}

it('adds the four innermost frames to the error of a process', () => {
  expect(located(new Error('broken'), 'a', null, 'c', 'd', 'e')).toMatchObject({
    message: 'broken',
    places: 'a (a.ts:0), called by a.ts:1, called by c (a.ts:2), called by d (a.ts:3)',
  });
});

it('leaves errors without frames, reports of impurity and other values unchanged', () => {
  const error = new Error('broken');
  expect(located(error)).toBe(error);
  for (const thrown of ['text', new ImpureProcessError('call', 'impure', error)])
    expect(located(thrown, 'a')).toBe(thrown);
});
