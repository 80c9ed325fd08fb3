import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { outcomes } from '../../../reports/testing/junit-reader.ts';
import { command } from '../../command.ts';
import type { CommandHost } from '../../command-host.ts';
import type { ExitCode } from '../../exit-code.ts';
import { FakeBackend } from '../../testing/fake-backend.ts';
import { Sandbox } from '../../testing/sandbox.ts';

/** Returns the JSON output of a campaign that failed with these seeds. */
function campaignOf(...seeds: number[]): string {
  const failures = seeds.map((seed) => ({ seed, events: 1000 + seed, violation: { property: 'recovers' } }));
  return JSON.stringify({ schema: 1, hash: 'same', failures });
}

describe('mutants', () => {
  let sandbox: Sandbox;
  let launched: (readonly string[])[];
  beforeEach(() => {
    sandbox = new Sandbox();
    launched = [];
  });
  afterEach(() => {
    sandbox.remove();
  });

  /** `says` returns the JSON output of the campaign with the given arguments. */
  const run = (says: (argv: readonly string[]) => string, ...argv: string[]): Promise<ExitCode> => {
    sandbox.launched = (each) => {
      launched.push(each.filter((_, at) => each[at - 1] !== '--out' && each[at] !== '--out'));
      return { code: 0, stdout: says(each), stderr: 'it broke' };
    };
    return sandbox.run(new FakeBackend(), 'mutants', ...argv);
  };
  const withBug = (argv: readonly string[]): boolean => argv.includes('--mutant');

  it('runs a campaign with each bug, and then the unmodified code with the seeds that were needed', async () => {
    const code = await run(
      (argv) => (withBug(argv) ? campaignOf(3, 7) : campaignOf()),
      '--seeds',
      '1..10',
      '--jobs',
      '1',
    );
    expect(code).toBe(0);
    expect(launched.map((argv) => argv.join(' '))).toEqual([
      '--mutant no-noop --scenario calm --properties recovers --seeds 1..10 --jobs 1 --json --no-shrink',
      '--mutant vote-twice --seeds 1..10 --jobs 1 --json --no-shrink',
      '--scenario calm --seeds 1..3 --jobs 1 --json --no-shrink',
      '--scenario calm --properties recovers --seeds 1..3 --jobs 1 --json --no-shrink',
      '--seeds 1..3 --jobs 1 --json --no-shrink',
    ]);
    expect(sandbox.stdout).toMatch(/no-noop +found +calm +3 +20 % +1,003 +recovers/);
    expect(sandbox.stdout).toContain('FOUND  2 of 2 mutants are found (seeds 1..10');
  });

  it('counts violations of the properties that should find the bug, and not crashes', async () => {
    const crash = { seed: 2, events: 7, violation: { property: 'no-crash' } };
    const lost = { seed: 5, events: 9, violation: { property: 'recovers' } };
    const says = (argv: readonly string[]): string =>
      JSON.stringify({ schema: 1, failures: withBug(argv) ? [crash, lost] : [] });
    const argv = ['--seeds', '1..10', '--json'];
    expect(await run(says, '--only', 'no-noop', ...argv)).toBe(0);
    expect(JSON.parse(sandbox.stdout)).toMatchObject({ mutants: [{ firstSeed: 5, share: 0.1 }] });
    expect(await run(says, '--only', 'vote-twice', ...argv)).toBe(0);
    expect(JSON.parse(sandbox.stdout)).toMatchObject({ mutants: [{ firstSeed: 2, share: 0.2 }] });
  });

  it('names the missed bugs, and exits with code 1', async () => {
    const says = (argv: readonly string[]): string => campaignOf(...(argv.includes('no-noop') ? [1] : []));
    expect(await run(says, '--seeds', '1..4')).toBe(1);
    expect(sandbox.stdout).toMatch(/vote-twice +missed +chaos +0 %/);
    expect(sandbox.stdout).toContain('MISSED  1 of 2 mutants are found');
    expect(sandbox.stdout).toContain('vote-twice: A voter votes twice in a term.');
  });

  it.each([
    ['same', [], { missedBecause: 'not-reached' }, 'Never reached'],
    ['other', [], { missedBecause: 'not-noticed' }, 'Reached, and no property noticed'],
    [
      'other',
      [{ seed: 2, events: 7, violation: { property: 'no-crash' } }],
      { missedBecause: 'other-property', otherProperty: 'no-crash' },
      'Seed 2 violates no-crash',
    ],
  ])(
    "explains why a mutant was missed, from its campaign's hash (%s) and its failures (%j)",
    async (hash, failures, why, words) => {
      const says = (argv: readonly string[]): string =>
        withBug(argv) ? JSON.stringify({ schema: 1, hash, failures }) : campaignOf();
      const argv = ['--only', 'no-noop', '--seeds', '1..4'];
      expect(await run(says, ...argv, '--junit', 'r.xml')).toBe(1);
      expect(sandbox.stdout).toContain(words);
      expect(readFileSync(join(sandbox.directory, 'r.xml'), 'utf8')).toContain(words);
      expect(launched.slice(1).map((each) => each.join(' '))).toEqual(
        failures.length > 0
          ? []
          : ['--scenario calm --properties recovers --seeds 1..4 --jobs 1 --json --no-shrink'],
      );
      expect(await run(says, ...argv, '--json')).toBe(1);
      expect(JSON.parse(sandbox.stdout)).toMatchObject({ mutants: [{ found: false, ...why }] });
    },
  );

  it('gives the same results as JSON', async () => {
    const says = (argv: readonly string[]): string => campaignOf(...(argv.includes('no-noop') ? [2, 4] : []));
    expect(await run(says, '--seeds', '1..4', '--json')).toBe(1);
    expect(JSON.parse(sandbox.stdout)).toEqual({
      schema: 1,
      seeds: { from: 1, to: 4 },
      mutants: [
        {
          id: 'no-noop',
          scenario: 'calm',
          found: true,
          property: 'recovers',
          firstSeed: 2,
          events: 1002,
          share: 0.5,
        },
        { id: 'vote-twice', scenario: 'chaos', found: false, missedBecause: 'not-reached', share: 0 },
      ],
    });
  });

  it('shrinks the first failure of each bug with --shrink', async () => {
    const says = (argv: readonly string[]): string =>
      argv.includes('--seed')
        ? JSON.stringify({ shrunk: { faults: 2, nodes: 3 } })
        : campaignOf(...(withBug(argv) ? [2] : []));
    const argv = ['--seeds', '1..4', '--only', 'no-noop', '--shrink'];
    expect(await run(says, ...argv)).toBe(0);
    expect(launched.map((each) => each.join(' '))[1]).toBe(
      '--mutant no-noop --scenario calm --properties recovers --seed 2 --json',
    );
    expect(sandbox.stdout).toMatch(/1,002 +2 faults, 3 nodes +recovers/);
    expect(await run(says, ...argv, '--json')).toBe(0);
    expect(JSON.parse(sandbox.stdout)).toMatchObject({ mutants: [{ shrunkFaults: 2, shrunkNodes: 3 }] });
  });

  it('searches only for the named bugs, and rejects unknown names', async () => {
    expect(await run(() => campaignOf(1), '--only', 'vote-twice', '--seeds', '1..1')).toBe(5);
    expect(launched[0]).toContain('vote-twice');
    expect(await run(() => campaignOf(), '--only', 'no-nop')).toBe(2);
    expect(sandbox.stderr).toContain("--only: there is no mutant 'no-nop'; did you mean no-noop?");
  });

  it('reports an internal error if the unmodified code fails with the same seeds', async () => {
    expect(await run(() => campaignOf(2), '--only', 'no-noop', '--seeds', '1..4')).toBe(5);
    expect(sandbox.stderr).toContain('the unmodified code violates a property of calm with seed 2');
    expect(sandbox.stderr).toContain('npm run sim -- --scenario calm --seed 2');
  });

  it('counts no bug as found by a property that the scenario omits and the unmodified code violates', async () => {
    const says = (argv: readonly string[]): string =>
      argv.includes('recovers') ? campaignOf(2) : campaignOf();
    expect(await run(says, '--only', 'no-noop', '--seeds', '1..4')).toBe(5);
    expect(sandbox.stderr).toContain('npm run sim -- --scenario calm --properties recovers --seed 2');
  });

  it("reports invalid input if the user's unmodified system fails with the same seeds", async () => {
    expect(await run(() => campaignOf(2), '--system', './own.ts', '--only', 'no-noop')).toBe(2);
    expect(sandbox.stderr).toContain('the unmodified code violates a property');
  });

  it('reports a campaign that could not run', async () => {
    expect(await run(() => '', '--only', 'no-noop')).toBe(5);
    expect(sandbox.stderr).toContain('failed: it broke');
  });

  it("reports a campaign's error about the user's files as invalid input, with its position", async () => {
    const error = { kind: 'system', message: 'the patch does not apply', file: 'bugs/a.json', line: 3 };
    expect(await run(() => JSON.stringify({ schema: 1, error }), '--only', 'no-noop')).toBe(2);
    expect(sandbox.stderr).toContain('failed: bugs/a.json:3: the patch does not apply');
  });

  it('ends the other campaigns after an error, and removes their folder only when they have exited', async () => {
    const slow = { folder: '', hadFolderAtExit: false };
    const launch: CommandHost['launch'] = (argv, interrupt) => {
      if (argv.includes('no-noop')) return Promise.resolve({ code: 5, stdout: '', stderr: 'it broke' });
      slow.folder = argv[argv.indexOf('--out') + 1] ?? '';
      // This campaign runs until it is stopped, and exits a little later.
      return new Promise((resolve) => {
        interrupt?.onPress(() => {
          setImmediate(() => {
            slow.hadFolderAtExit = existsSync(slow.folder);
            resolve({ code: 130, stdout: '', stderr: 'interrupted' });
          });
        });
      });
    };
    expect(await command(['mutants', '--jobs', '2'], { ...sandbox.host(), launch }, new FakeBackend())).toBe(
      5,
    );
    expect(sandbox.stderr).toContain('failed: it broke');
    expect(slow.hadFolderAtExit).toBe(true);
    expect(existsSync(slow.folder)).toBe(false);
  });

  it('still prints its earlier results after an error', async () => {
    const says = (argv: readonly string[]): string => (argv.includes('no-noop') ? campaignOf(3) : '');
    expect(await run(says, '--seeds', '1..4', '--jobs', '1')).toBe(5);
    expect(sandbox.stdout).toMatch(/no-noop +found +calm +3/);
    expect(sandbox.stderr).toContain('failed: it broke');
  });

  it.each([
    ['before any is tried', 1, 'INTERRUPTED  0 of 0 mutants that were tried are found', 0],
    ['while the second is', 2, 'INTERRUPTED  1 of 1 mutants that were tried are found', 1],
    ['while the code without them is run', 3, 'INTERRUPTED  2 of 2 mutants that were tried are found', 2],
  ])(
    'exits with code 130 on Ctrl-C during a search for mutants (%s), and never reports success',
    async (_, at, said, tried) => {
      // The JSON output of a campaign that was interrupted before its first run.
      const stopped = JSON.stringify({ schema: 1, error: { kind: 'interrupted', message: 'interrupted' } });
      const says = (): string => {
        if (launched.length < at) return campaignOf(1);
        sandbox.pressCtrlC();
        return stopped;
      };
      const argv = ['--seeds', '1..4', '--jobs', '1'];
      expect(await run(says, ...argv)).toBe(130);
      expect(sandbox.stderr).toBe('');
      expect(sandbox.stdout).toContain(said);
      launched = [];
      expect(await run(says, ...argv, '--json', '--junit', 'r.xml')).toBe(130);
      const document = JSON.parse(sandbox.stdout) as { interrupted?: boolean; mutants: unknown[] };
      expect(document.interrupted).toBe(true);
      expect(document.mutants).toHaveLength(tried);
      const xml = readFileSync(join(sandbox.directory, 'r.xml'), 'utf8');
      expect(outcomes(xml)).toMatchObject({ completed: 'error' });
    },
  );

  it('requires --mutant to name a mutant that is bundled into the code', async () => {
    expect(await sandbox.run(new FakeBackend(), '--mutant', 'no-nop')).toBe(2);
    expect(sandbox.stderr).toContain("--mutant: there is no mutant 'no-nop'; did you mean no-noop?");
    expect(await sandbox.run(new FakeBackend(), '--mutant', 'no-noop')).toBe(5);
    expect(sandbox.stderr).toContain('this program was built without a mutant, not with no-noop');
    sandbox.mutant = 'no-noop';
    expect(await sandbox.run(new FakeBackend(), '--seed', '1', '--mutant', 'no-noop')).toBe(0);
  });
});
