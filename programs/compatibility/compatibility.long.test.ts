import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { paymentService, program, simulate } from 'lockstep';
import { formatted } from '../../dev/lint/testing/format.ts';
import { simulatedModules } from '../node/modules.ts';
import { remedies } from '../node/unsupported/modules.ts';
import { asCode, libraryFiles, rowOf } from './testing/compatibility-table.ts';

const DOCUMENT = resolve('docs/compatibility.md');

const HEAD = `# Compatibility

Which packages work in [ordinary programs](programs.md) that Lockstep runs. For each, a server and a client exchange something in two runs of the same seed, which must have the same hash. \`npx vitest run --project long -u\` renews the table; the programs are in \`programs/compatibility/libraries/\`.

A call of something that is not simulated ends the run. The message names it, the line and a remedy, as in the last column. Packages that only import it work.

| packages | works | remarks |
| --- | --- | --- |
`;

const listed = (names: readonly string[]): string => names.map((name) => `\`${name}\``).join(', ');

/** The last section is written by hand. */
const TAIL = `
## Node's modules

Simulated: ${listed(simulatedModules())}.

| refused | instead |
| --- | --- |
${remedies()
  .map(([name, hint]) => `| \`${name}\` | ${asCode(hint)} |`)
  .join('\n')}

A module that is only imported does no harm. New keys, and the random parts of signatures and encryption, follow from the seed.

${/^## What differs from Node\n[^]*/m.exec(readFileSync(DOCUMENT, 'utf8'))?.[0] ?? ''}`;

const INSTALLED = resolve('build/compatibility');
beforeAll(() => {
  execFileSync(process.execPath, ['programs/compatibility/install.mjs', INSTALLED], { stdio: 'pipe' });
}, 900_000);

it('the programs in TypeScript have the right types', () => {
  execFileSync('npx', ['tsc', '--project', INSTALLED], { stdio: 'inherit' });
});

it('the table of packages is as programs find them', { timeout: 1_800_000 }, async () => {
  const rows = [];
  for (const file of libraryFiles())
    rows.push(`| ${(await rowOf(file, join(INSTALLED, 'libraries'))).join(' | ')} |`);
  const text = await formatted(DOCUMENT, `${HEAD}${rows.join('\n')}\n${TAIL}`);
  await expect(text).toMatchFileSnapshot(DOCUMENT);
});

it('stripe charges once although answers are lost', async () => {
  await simulate(1, async (world) => {
    await world.start('payments', paymentService({ mishaps: [] }));
    await world.start('shop', program(join(INSTALLED, 'libraries/stripe-payment.mjs')));
    for (const [at, fault] of ['lostAnswer', 'lostAnswer', 'error', 'lostAnswer'].entries()) {
      await world.call('payments', 'mishap', fault);
      expect(await world.call('shop', 'pay')).toBe(`ch_${at + 1}`);
    }
    expect(world.state('payments')).toMatchObject({ charges: { length: 4 } });
  });
});
