import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { DIFFERENCES } from '../../scenarios/openziti/differences.ts';
import type { Difference } from '../../scenarios/openziti/differences.ts';
import { formatted } from '../lint/testing/format.ts';

const PAGE = join(import.meta.dirname, '../../docs/openziti.md');

function rowOf({ subject, openziti, lockstep, keys, inFiles, inRuns }: Difference): string {
  const withKeys = keys && `a file has ${keys.map((key) => `\`${key}\``).join(', ')}`;
  const reported = [inRuns, inFiles, withKeys].filter((each) => each !== undefined).join('; ');
  return `| ${subject} | ${openziti} | ${lockstep} | ${reported === '' ? '–' : reported} |`;
}

it('the manual lists each difference from OpenZiti; `-u` updates its table', async () => {
  const rows = Object.values(DIFFERENCES).map(rowOf);
  const table = ['| subject | OpenZiti | Lockstep | reported when |', '| - | - | - | - |', ...rows].join(
    '\n',
  );
  const page = readFileSync(PAGE, 'utf8').replace(/^\| subject .*\n(?:\|.*\n)*/m, () => `${table}\n`);
  await expect(await formatted(PAGE, page)).toMatchFileSnapshot(PAGE);
});
