import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { simulate } from '../script/simulate.ts';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { goProgram } from './go-program.ts';

const FOLDER = join(import.meta.dirname, 'testing/operations');
const SEQUENCES = 2000;

/** The results of each sequence, by its line of output. */
function parse(lines: readonly string[]): readonly (readonly string[])[] {
  return lines.map((line) => line.replace(/^\d+: "|"$/g, '').split('\\n'));
}

it(`${SEQUENCES} generated sequences of file and socket operations give the results of Linux`, async () => {
  const args = ['1', String(SEQUENCES)];
  const cwd = temporaryProject({});
  execFileSync('go', ['build', '-o', join(cwd, 'operations'), '.'], { cwd: FOLDER });
  const native = execFileSync(join(cwd, 'operations'), args, { cwd, encoding: 'utf8', maxBuffer: Infinity });
  let logs: readonly string[] = [];
  await simulate(
    1,
    async (world) => {
      await world.start('app', goProgram(FOLDER, { args }));
      await world.sleep('20min');
      logs = world.logs('app');
    },
    { timeout: '30min' },
  );

  const [expected, actual] = [parse(native.trimEnd().split('\n')), parse(logs)];
  // A sequence is shown up to its first difference, because the rest follows from that.
  const differences = expected.flatMap((steps, seed) => {
    const at = steps.findIndex((step, index) => step !== actual[seed]?.[index]);
    return at < 0 ? [] : { before: steps.slice(0, at), linux: steps[at], simulated: actual[seed]?.[at] };
  });
  expect(expected).toHaveLength(SEQUENCES);
  expect(differences.sort((a, b) => a.before.length - b.before.length).slice(0, 3)).toEqual([]);
});
