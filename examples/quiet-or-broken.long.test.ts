import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../cli/testing/sandbox.ts';
import { createBackend } from '../runner/create-backend.ts';
import { BREAKS, breakingPrelude } from './testing/generic-breaks.ts';
import type { Break } from './testing/generic-breaks.ts';

/** A corrected example: its module, the expression for its system, and the file of its HTTP server, if it has programs. */
type Example = readonly [module: string, system: string, server?: string];

const EXAMPLES: Readonly<Record<string, Example>> = {
  election: ['election/election.ts', 'default'],
  lock: ['lock.ts', 'lockSystem({ saves: true })'],
  'primary-backup': ['primary-backup.ts', 'primaryBackup({ savesFirst: true })'],
  'two-phase-commit': ['two-phase-commit.ts', 'twoPhaseCommit({ impatient: false })'],
  viewstamped: ['viewstamped/viewstamped.ts', 'default'],
  checkout: ['checkout/system.ts', "checkout('none')", 'checkout/shop.ts'],
  counter: ['counter/system.ts', 'counter({ inTurn: true })', 'counter/server.ts'],
  failover: ['failover/system.ts', 'replicatedShop({ synchronous: true })', 'shop/shop.ts'],
  'job-queue': ['job-queue/system.ts', 'jobQueue({ syncsFirst: true })', 'job-queue/server.ts'],
  letters: ['letters/system.ts', "office('always')", 'letters/office.ts'],
  'lock-service': ['lock-service/system.ts', 'lockService({ rechecks: true })', 'lock-service/server.ts'],
  'rename-column': ['rename-column/system.ts', 'renaming(example.RIGHT_ORDER)', 'rename-column/service.ts'],
  shop: ['shop/system.ts', "shop('yes')", 'shop/shop.ts'],
};

/** The faults of these examples restart no server of theirs. */
const WITHOUT_RESTARTS = ['checkout', 'counter', 'failover'];

interface Document {
  readonly outcome?: string;
  readonly error?: object;
  readonly remarks?: readonly { readonly text: string }[];
}

/** Runs a campaign of a copy of the example. The copy is inside the checkout, so that it finds its packages. */
async function campaignOf([module, system, server]: Example, seeds: number, how?: Break) {
  mkdirSync('build', { recursive: true });
  const folder = mkdtempSync(resolve('build/examples-'));
  const sandbox = new Sandbox();
  onTestFinished(() => {
    sandbox.remove();
    rmSync(folder, { recursive: true });
  });
  cpSync(import.meta.dirname, folder, { recursive: true });
  if (how !== undefined && server !== undefined)
    writeFileSync(join(folder, server), breakingPrelude(how) + readFileSync(join(folder, server), 'utf8'));
  const isWrapped = how !== undefined && server === undefined;
  writeFileSync(
    join(folder, 'system.ts'),
    `import * as example from './${module}';
    import { withBrokenMembers } from './testing/generic-breaks.ts';
    export default ${isWrapped ? `withBrokenMembers(example.${system}, '${how}')` : `example.${system}`};`,
  );
  const campaign = ['--seeds', `1..${seeds}`, '--jobs', '1', '--no-shrink', '--json'];
  await sandbox.run(createBackend(sandbox.host()), '--system', join(folder, 'system.ts'), ...campaign);
  const { outcome, error, remarks = [] } = JSON.parse(sandbox.stdout) as Document;
  expect(error).toBeUndefined();
  return { outcome, warnings: remarks.map(({ text }) => text) };
}

const QUIET = { outcome: 'passed', warnings: [] };

describe.each(Object.entries(EXAMPLES))('the corrected example %s', (name, example) => {
  it('passes without a warning', async () => {
    expect(await campaignOf(example, 20)).toEqual(QUIET);
  });

  const breaks = BREAKS.filter((how) => !how.includes('restart') || !WITHOUT_RESTARTS.includes(name));
  it.each(breaks)('is not green and silent if it %s', async (how) => {
    expect(await campaignOf(example, example[2] === undefined ? 20 : 6, how)).not.toEqual(QUIET);
  });
});
