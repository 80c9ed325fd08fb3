import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { runDocumentSchema } from '../../reports/testing/document-schemas.ts';
import { createBackend } from '../create-backend.ts';
import { example } from '../../dev/documents/testing/readme.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';

/** An example that generates and simplifies its requests. */
const ACCOUNT = example('account.ts');

let sandbox: Sandbox;

beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => {
  sandbox.remove();
});

const run = (...argv: string[]): Promise<number> => sandbox.run(createBackend(sandbox.host()), ...argv);

/** Runs the example with a change. */
function account(change: readonly [string, string], ...argv: string[]): Promise<number> {
  expect(ACCOUNT).toContain(change[0]);
  writeFileSync(join(sandbox.directory, 'account.ts'), ACCOUNT.replace(...change));
  return run('--system', './account.ts', ...argv);
}

describe('a system that generates and simplifies its own inputs', () => {
  it('is shrunk to simpler requests, and its runs are repeated and replayed', async () => {
    expect(await account(['', ''], '--seed', '1', '--json')).toBe(1);
    const { shrunk } = runDocumentSchema.parse(JSON.parse(sandbox.stdout));
    const file = readFileSync(join(sandbox.directory, shrunk?.scenario ?? ''), 'utf8');
    const amounts = [...file.matchAll(/withdraw: (\d+)/g)].map(([, amount]) => Number(amount));
    expect(amounts).toEqual([15, 91]);
    expect(await run('replay', 'reports/out/account-1/trace.jsonl')).toBe(1);
    expect(sandbox.stdout).toMatch(/^Reproduced/);
    const again = ['--seed', String(shrunk?.seed), '--no-shrink'];
    expect(await run('--scenario', shrunk?.scenario ?? '', ...again)).toBe(1);
  });

  it('is rejected with the position of its definition if its input does not follow from the seed', async () => {
    expect(await account(['random.int(1, 100)', 'Math.random()'], '--seed', '1')).toBe(2);
    expect(sandbox.stderr).toMatch(
      /^error: \.\/account\.ts:\d+:16: defineSystem: generate returns two inputs for the same seed: requests\[0\]\.body\.withdraw is 0\.\d+, then 0\.\d+; use only the random source/,
    );
  });

  it('is rejected if its generator reads a clock, even if two readings are equal', async () => {
    const clock = 'Math.floor(Date.now() / 3_600_000)';
    expect(await account(['random.int(1, 100)', clock], '--seed', '1')).toBe(3);
    expect(sandbox.stderr).toMatch(
      /^error: \.\/account\.ts:\d+:\d+: generate calls Date\.now: only the seed may determine what a run does/,
    );
    expect(await account(['random.int(1, 100)', `${clock} % 3`], '--seeds', '1..3', '--jobs', '1')).toBe(3);
  });

  it('reports an invalid input that only some seeds generate', async () => {
    const late = ["node: 'account'", "node: random.int(1, 2000) === 7 ? 'bank' : 'account'"] as const;
    expect(await account(late, '--seeds', '1..500', '--jobs', '1')).toBe(2);
    expect(sandbox.stderr).toMatch(
      /^error: \.\/account\.ts: defineSystem: generate returns requests\[\d+\]\.node: there is no node "bank"; available: account\n/,
    );
  });

  it('reports an invalid shrinking candidate after the verdict', async () => {
    expect(await account(['body: { withdraw }', 'body: { withdraw: NaN }'], '--seed', '1')).toBe(2);
    expect(sandbox.stdout).toContain('VIOLATED  the-account-is-never-overdrawn');
    expect(sandbox.stderr).toMatch(
      /^error: \.\/account\.ts: defineSystem: simplify must return plain JSON, .*: requests\[0\]\.body\.withdraw is NaN/,
    );
  });
});
