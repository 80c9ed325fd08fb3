import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { transformSync } from 'esbuild';
import { expect, it } from 'vitest';

/**
 * Returns V8's feedback on the objects that `process.nextTick` creates, with a full garbage collection
 * between two series of ticks.
 */
function feedbackAfter(first: string): readonly string[] {
  const source = readFileSync(new URL('fast-ticks.ts', import.meta.url), 'utf8');
  const script = `${transformSync(source, { loader: 'ts', format: 'cjs' }).code}
    const ticks = (left, done) => (left === 0 ? setImmediate(done) : process.nextTick(ticks, left - 1, done));
    ${first};
    ticks(100, () => {
      for (let n = 0; n < 4; n += 1) gc();
      ticks(100, () => %DebugPrint(process.nextTick));
    });`;
  const options = ['--allow-natives-syntax', '--expose-gc', '-e', script];
  const printed = execFileSync(process.execPath, options, { encoding: 'utf8' });
  return [...new Set(printed.match(/(?<=DefineKeyedOwnPropertyInLiteral )\w+/g))];
}

it.runIf(process.versions.node.startsWith('20.'))(
  'keeps V8 from deoptimizing the tick objects of process.nextTick',
  () => {
    expect(feedbackAfter('')).toContain('MEGAMORPHIC');
    expect(feedbackAfter('keepTicksFast()')).toEqual(['MONOMORPHIC']);
  },
);
