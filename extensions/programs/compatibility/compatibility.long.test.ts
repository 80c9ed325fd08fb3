import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { paymentService, program, simulate } from 'lockstep';
import { formatted } from '../../../dev/lint/testing/format.ts';
import { libraryFiles, rowOf } from './testing/compatibility-table.ts';

const DOCUMENT = resolve('docs/reference/compatibility.md');

const PAGE = readFileSync(DOCUMENT, 'utf8');

/** The page's introduction is written by hand. */
const HEAD = `${PAGE.slice(0, PAGE.indexOf('## Packages'))}## Packages

| packages | works | remarks |
| --- | --- | --- |
`;

const INSTALLED = resolve('build/compatibility');
beforeAll(() => {
  execFileSync(process.execPath, ['extensions/programs/compatibility/install.mjs', INSTALLED], {
    stdio: 'pipe',
  });
}, 900_000);

it('type-checks the library programs that are written in TypeScript', () => {
  execFileSync('npx', ['tsc', '--project', INSTALLED], { stdio: 'inherit' });
});

it(
  "documents each package's compatibility as its test program finds it",
  { timeout: 1_800_000 },
  async () => {
    const rows = [];
    for (const file of libraryFiles())
      rows.push(`| ${(await rowOf(file, join(INSTALLED, 'libraries'))).join(' | ')} |`);
    const text = await formatted(DOCUMENT, `${HEAD}${rows.join('\n')}\n`);
    await expect(text).toMatchFileSnapshot(DOCUMENT);
  },
);

it('charges once through stripe even if responses are lost', async () => {
  await simulate(1, async (world) => {
    await world.start('payments', paymentService({ faults: [] }));
    await world.start('shop', program(join(INSTALLED, 'libraries/stripe-payment.mjs')));
    for (const [at, fault] of ['lostAnswer', 'lostAnswer', 'error', 'lostAnswer'].entries()) {
      await world.call('payments', 'mishap', fault);
      expect(await world.call('shop', 'pay')).toBe(`ch_${at + 1}`);
    }
    expect(world.state('payments')).toMatchObject({ charges: { length: 4 } });
  });
});
