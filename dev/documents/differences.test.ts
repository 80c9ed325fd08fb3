import { join } from 'node:path';
import { expect, it } from 'vitest';
import { DIFFERENCES } from '../../scenarios/openziti/differences.ts';
import type { Difference } from '../../scenarios/openziti/differences.ts';
import { formatted } from '../lint/testing/format.ts';

const PAGE = join(import.meta.dirname, '../../docs/openziti.md');

const HEAD = `<!-- Generated from the source; do not edit. To renew: npx vitest run dev/documents/differences --update -->

# Differences from OpenZiti

Lockstep's [controllers](controllers.md) are a model of OpenZiti's. Most of these differences come from reading OpenZiti's source. The last column says when Lockstep reports one, which never changes a verdict. \`check-config\` and \`--config\` report those that concern your file, and \`--verbose\` those that concern a run.

| subject | OpenZiti | Lockstep | reported when |
| - | - | - | - |`;

function rowOf({ subject, openziti, lockstep, keys, inFiles, inRuns }: Difference): string {
  const withKeys = keys && `a file has ${keys.map((key) => `\`${key}\``).join(', ')}`;
  const reported = [inRuns, inFiles, withKeys].filter((each) => each !== undefined).join('; ');
  return `| ${subject} | ${openziti} | ${lockstep} | ${reported === '' ? '–' : reported} |`;
}

it('the manual lists each difference from OpenZiti; `-u` updates its page', async () => {
  const page = [HEAD, ...Object.values(DIFFERENCES).map(rowOf), ''].join('\n');
  await expect(await formatted(PAGE, page)).toMatchFileSnapshot(PAGE);
});
