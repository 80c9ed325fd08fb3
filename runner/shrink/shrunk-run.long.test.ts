import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { campaignDocumentSchema, runDocumentSchema } from '../../reports/testing/document-schemas.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';

const LAUNCHER = fileURLToPath(new URL('../../cli/launch.mjs', import.meta.url));
const BUG = ['--mutant', 'vote-twice-same-term'];

it(
  'a known bug shrinks to a scenario that violates the same property, and to a trace that replays',
  { timeout: 120_000 },
  () => {
    const sandbox = new Sandbox();
    const sim = (...argv: string[]) => {
      const options = { cwd: sandbox.directory, encoding: 'utf8' } as const;
      return spawnSync(process.execPath, [LAUNCHER, 'sim', ...argv, ...BUG], options);
    };
    const search = sim('--until-failure', '--no-shrink', '--jobs', '1', '--json');
    const [failure] = campaignDocumentSchema.parse(JSON.parse(search.stdout)).failures;
    const first = sim('--seed', String(failure?.seed), '--jobs', '2', '--json');
    expect(first.stderr).not.toContain('continues in one thread');
    const found = runDocumentSchema.parse(JSON.parse(first.stdout));
    const { shrunk } = found;
    expect(shrunk?.ending).toBe('nothing-left');
    expect(shrunk?.nodes).toBeLessThanOrEqual(5);
    expect(found.plan.shrunkFaults).toBeLessThanOrEqual(6);
    const again = ['--scenario', shrunk?.scenario ?? '', '--seed', String(shrunk?.seed)];
    const run = sim(...again, '--no-shrink', '--json', '--out', join(sandbox.directory, 'again'));
    expect(run.status).toBe(1);
    const made = runDocumentSchema.parse(JSON.parse(run.stdout));
    expect(made.violation).toEqual(shrunk?.violation);
    expect(made.violation?.property).toBe(found.violation?.property);
    const replayed = sim('replay', shrunk?.trace ?? '');
    expect(replayed.status).toBe(1);
    expect(replayed.stdout).toMatch(/^Reproduced/);
    sandbox.remove();
  },
);
