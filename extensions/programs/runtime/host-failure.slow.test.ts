import { expect, it } from 'vitest';
import { ImpureProcessError, always, defineSystem } from '../../../sim/index.ts';
import { observedRun, programWith } from '../testing/observed-run.ts';
import { hostFailureOf } from './host-failure.ts';
import type { ProgramOptions } from './program-options.ts';

const runOf = (text: string, options?: ProgramOptions) =>
  observedRun(
    defineSystem({
      nodes: { app: programWith(text, options) },
      faults: [],
      properties: [always('true', () => true)],
    }),
  );

it.each([
  ['WebAssembly.Memory(): could not allocate memory', true, true],
  ['WebAssembly.Instance(): Out of memory: Cannot allocate Wasm memory for new instance', true, true],
  ['Array buffer allocation failed', false, true],
  ['Array buffer allocation failed', true, false],
  ['Invalid array length', false, false],
])('%j, on a machine with free memory (%s), is a failure of the host: %s', (message, hasRoom, isHosts) => {
  expect(hostFailureOf(new RangeError(message), () => hasRoom) !== null).toBe(isHosts);
});

it('a failed allocation ends the run without a verdict, even if exits are tolerated', async () => {
  const run = runOf("throw new RangeError('WebAssembly.Memory(): could not allocate memory');", {
    restart: '1s',
  });
  await expect(run).rejects.toThrow('the machine that runs Lockstep is out of memory');
});

it("an error in the option 'state' ends the run without a verdict", async () => {
  const run = runOf('export const items = [];', { state: ({ item }: { item: object }) => Object.keys(item) });
  await expect(run).rejects.toThrow(ImpureProcessError);
  await expect(run).rejects.toThrow("the option 'state' of app throws an error");
});
