import { cpSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { createBackend } from '../../create-backend.ts';
import { FakeBackend, resultOf } from '../../../cli/testing/fake-backend.ts';
import { Sandbox } from '../../../cli/testing/sandbox.ts';

const LOCK = fileURLToPath(new URL('../../../examples/lock.ts', import.meta.url));

let sandbox: Sandbox;

beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => {
  sandbox.remove();
});

const run = (...argv: string[]): Promise<number> => sandbox.run(createBackend(sandbox.host()), ...argv);

const partsBelow = (folder: string): string[] =>
  readdirSync(join(sandbox.directory, folder))
    .filter((name) => /-\d+-of-\d+\.json$/.test(name))
    .map((name) => `${folder}/${name}`);

/** The document of the last command, without durations, rates and paths. */
function comparable(): unknown {
  return JSON.parse(sandbox.stdout, (key, value: unknown) => {
    const differs = ['eventsPerSecond', 'virtualPerReal', 'realMs', 'files', 'rerun', 'replay', 'page'];
    const isPath = ['scenario', 'trace', 'report'].includes(key) && String(value).includes('/');
    return differs.includes(key) || isPath ? undefined : value;
  });
}

describe('the shards of a campaign', () => {
  it.each([
    ['the clusters that ship', ['--duration', '5s'], 16],
    ['a system of the user’s own', ['--system', './lock.ts'], 5],
  ])('merge into the same JSON output as a single machine, in any order: %s', async (_, options, count) => {
    cpSync(LOCK, join(sandbox.directory, 'lock.ts'));
    const campaign = ['--seeds', '1..48', '--shrink-for', '2s', '--jobs', '1', ...options];
    const whole = await run(...campaign, '--out', 'whole', '--json');
    const expected = comparable();
    for (let part = 1; part <= count; part += 1)
      expect([0, 1]).toContain(await run(...campaign, '--out', 'parts', '--shard', `${part}/${count}`));
    const parts = partsBelow('parts');
    expect(parts).toHaveLength(count);
    expect(await run('merge', ...parts.toReversed(), '--json')).toBe(whole);
    expect(comparable()).toEqual(expected);
  });
});

describe('merge', () => {
  const bench = new FakeBackend();
  const campaign = (...argv: string[]): Promise<number> => sandbox.run(bench, '--seeds', '1..10', ...argv);

  beforeEach(() => {
    bench.outcome = (seed) => resultOf(Number(seed), seed === 7);
  });

  it('rejects shards that are missing, duplicated, corrupt, or from another campaign', async () => {
    for (const part of ['1/3', '2/3', '3/3']) await campaign('--shard', part, '--out', 'parts');
    const parts = partsBelow('parts');
    const [first = '', second = '', third = ''] = parts;
    const refusal = async (...files: string[]): Promise<string> => {
      expect(await sandbox.run(bench, 'merge', ...files)).toBe(2);
      return sandbox.stderr;
    };
    expect(await refusal(first, third)).toContain('1 of 3 shards are missing: 2');
    expect(await refusal(first, second, second, third)).toContain('shard 2 of 3 is given twice');
    await campaign('--shard', '2/3', '--out', 'other', '--nodes', '5');
    expect(await refusal(first, ...partsBelow('other'), third)).toContain(
      '--nodes was 5 for one, and not given for the other',
    );
    sandbox.codeDigest = '0ther00000000000';
    await campaign('--shard', '2/3', '--out', 'parts');
    expect(await refusal(...parts)).toContain('different builds of Lockstep');
    const path = join(sandbox.directory, second);
    writeFileSync(path, readFileSync(path, 'utf8').replace('"done":3', '"done":4'));
    expect(await refusal(...parts)).toContain('is not a shard file');
  });

  it('writes a page and JUnit XML of the whole campaign', async () => {
    for (const part of ['1/2', '2/2']) await campaign('--shard', part, '--out', 'parts');
    const options = ['--report', '--out', 'merged', '--junit', 'results.xml'];
    expect(await sandbox.run(bench, 'merge', ...partsBelow('parts'), ...options)).toBe(1);
    expect(sandbox.stdout).toMatch(/^VIOLATED {2}chaos: 10 runs \(seeds 1\.\.10\), 1 failure/);
    expect(readFileSync(join(sandbox.directory, 'merged/chaos-1..10.html'), 'utf8')).toContain('seed 7');
    expect(readFileSync(join(sandbox.directory, 'results.xml'), 'utf8')).toContain('seed 7');
  });

  it('includes the runs of a shard from before --resume', async () => {
    bench.outcome = (seed) => {
      if (seed === 3) sandbox.pressCtrlC();
      return resultOf(Number(seed), seed === 7);
    };
    expect(await campaign('--shard', '1/2', '--out', 'parts')).toBe(130);
    expect(partsBelow('parts')).toEqual([]);
    bench.outcome = (seed) => resultOf(Number(seed), seed === 7);
    expect(await campaign('--shard', '1/2', '--out', 'parts', '--resume')).toBe(0);
    await campaign('--shard', '2/2', '--out', 'parts');
    await sandbox.run(bench, 'merge', ...partsBelow('parts'), '--json');
    const merged = comparable();
    await campaign('--json');
    expect(merged).toEqual(comparable());
  });

  it('does not resume a shard from the record of a plain campaign over the same seeds, which has no hashes', async () => {
    bench.outcome = (seed) => {
      if (seed === 3) sandbox.pressCtrlC();
      return resultOf(Number(seed), false);
    };
    expect(await sandbox.run(bench, '--seeds', '1..5', '--out', 'parts')).toBe(130);
    bench.outcome = (seed) => resultOf(Number(seed), false);
    expect(await campaign('--shard', '1/2', '--out', 'parts', '--resume')).toBe(2);
    expect(sandbox.stderr).toContain('belongs to another campaign: --shard was not given, and is 1/2');
  });

  it.each([
    [['--shard', '1/2'], '--shard needs --seeds'],
    [['--shard', '1/2', '--seeds', '1..9', '--for', '1m'], '--shard cannot be used with --for'],
    [['--shard', '1/2', '--seeds', '1..9', '--until-reached'], '--shard cannot be used with --until-reached'],
    [['--shard', '3/2', '--seeds', '1..9'], "such as 3/16, from 1/1 to 1000/1000, not '3/2'"],
    [['--shard', '1/16', '--seeds', '1..9'], 'more shards than there are seeds: 9'],
  ])('rejects invalid options with an explanation: %s', async (argv, message) => {
    expect(await sandbox.run(bench, ...argv)).toBe(2);
    expect(sandbox.stderr).toContain(message);
  });
});
