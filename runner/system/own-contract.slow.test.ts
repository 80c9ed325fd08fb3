import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { runDocumentSchema } from '../../reports/testing/document-schemas.ts';
import { createBackend } from '../create-backend.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';

/** A cluster in a folder of its own, outside of the repository. */
const EXAMPLE = fileURLToPath(new URL('../../examples/election', import.meta.url));
const PROPERTY = 'no-term-has-two-leaders';

let sandbox: Sandbox;

beforeEach(() => {
  sandbox = new Sandbox();
  cpSync(EXAMPLE, sandbox.directory, { recursive: true });
});
afterEach(() => {
  sandbox.remove();
});

const run = (...argv: string[]): Promise<number> => sandbox.run(createBackend(sandbox.host()), ...argv);

/** Writes another scenario beside the existing one. */
function scenario(change: (text: string) => string): string {
  const text = readFileSync(join(sandbox.directory, 'scenarios/five.yaml'), 'utf8');
  writeFileSync(join(sandbox.directory, 'scenarios/other.yaml'), change(text));
  return 'scenarios/other.yaml';
}

/** Returns the data of the original run that an HTML report embeds. */
function dataOf(page: string): string {
  const [, packed = ''] = /<script type="text\/plain" data-run="found">(.*?)<\/script>/s.exec(page) ?? [];
  return gunzipSync(Uint8Array.fromBase64(packed)).toString();
}

describe('a cluster of the user’s own', () => {
  it('has its own keys in scenario files, which are validated', async () => {
    expect(await run('--scenario', 'scenarios/five.yaml', '--seed', '1', '--json')).toBe(0);
    const { nodes, plan } = runDocumentSchema.parse(JSON.parse(sandbox.stdout));
    expect(nodes).toBe(5);
    expect(plan.faults).toBeGreaterThan(0);
    const wrong = scenario((text) =>
      text.replace('members: 5', 'members: 50').replace('patience', 'patienc'),
    );
    expect(await run('--scenario', wrong)).toBe(2);
    expect(sandbox.stderr).toMatch(
      /other\.yaml:4:10: members: found 50, expected a whole number from 1 to 9/,
    );
    expect(sandbox.stderr).toMatch(
      /other\.yaml:5:1: found the unknown key patienc, .*did you mean patience\?/,
    );
  });

  it('accepts faults on any of its nodes, whatever their number', async () => {
    const fault = 'faults: [{ at: 1s, crash: node5, for: 1s }]\n';
    const five = scenario((text) => text.replace('generate: [faults]\n', fault));
    expect(await run('--scenario', five, '--seed', '1')).toBe(0);
    const three = scenario((text) => text.replace('generate: [faults]\n', fault).replace('5\n', '3\n'));
    expect(await run('--scenario', three, '--seed', '1')).toBe(2);
    expect(sandbox.stderr).toContain('found node5, expected one of node1, node2, node3');
  });

  it('reports its findings about a run, whatever the verdict is', async () => {
    const calm = scenario((text) => text.replace('500ms', '500ms..600ms').replace('loss: 5%', 'loss: 100%'));
    expect(await run('--scenario', calm, '--seed', '1')).toBe(0);
    expect(sandbox.stdout).toMatch(/warnings +no leader for \d\d\.\d s\n +→ Make the nodes less patient\./);
    expect(await run('--scenario', calm, '--seed', '1', '--json')).toBe(0);
    expect(JSON.parse(sandbox.stdout)).toMatchObject({ remarks: [{ kind: 'leaderless' }] });
  });

  it('has its findings in the report and on the page of a failure that a campaign has found', async () => {
    const file = join(sandbox.directory, 'election.ts');
    writeFileSync(file, readFileSync(file, 'utf8').replace('10 * patience)', '0)'));
    const campaign = ['--seeds', '2..2', '--jobs', '1', '--no-shrink', '--out', 'out'];
    expect(await run('--system', './election.ts', '--mutant', 'two-votes', ...campaign)).toBe(1);
    const written = (name: string): string =>
      readFileSync(join(sandbox.directory, 'out/election-2', name), 'utf8');
    expect(written('report.txt')).toContain('no leader for');
    expect(dataOf(written('report.html'))).toContain('no leader for');
    expect(await run('show', 'out/election-2/trace.jsonl', '--mutant', 'two-votes')).toBe(0);
    expect(dataOf(written('trace.html'))).toContain('no leader for');
  });

  it.each([
    ['five', 'cannot be read'],
    ['scenarios/none.yaml', 'cannot be read'],
    ['scenarios/other.yaml', 'names no module'],
  ])('refuses a known bug with the scenario %s, which %s', async (named, why) => {
    scenario((text) => text.replace(/^system:.*\n/m, ''));
    const file = join(sandbox.directory, 'bugs/vote-not-saved.json');
    writeFileSync(file, readFileSync(file, 'utf8').replace('scenarios/five.yaml', named));
    expect(await run('mutants', '--system', './election.ts')).toBe(2);
    expect(sandbox.stderr).toContain(`bugs/vote-not-saved.json: scenario: ${named} ${why}`);
  });

  it('is suggested in the error for a scenario file that does not name it', async () => {
    expect(
      await run(
        '--scenario',
        scenario((text) => text.replace(/^system:.*\n/m, '')),
      ),
    ).toBe(2);
    expect(sandbox.stderr).toContain('system: ./FILE.ts');
  });

  it('lists its scenarios and its known bugs', async () => {
    expect(await run('list', 'scenarios', '--system', './election.ts', '--quiet')).toBe(0);
    expect(sandbox.stdout).toBe('scenarios/five.yaml\n');
    expect(await run('list', 'mutants', '--system', './election.ts', '--quiet')).toBe(0);
    expect(sandbox.stdout).toBe('two-votes\nvote-not-saved\n');
  });

  it('finds a known bug, shrinks its failure with its own keys, and replays it', async () => {
    const bug = ['--mutant', 'two-votes'];
    expect(await run('--system', './election.ts', '--seed', '2')).toBe(0);
    expect(await run('--system', './election.ts', '--seed', '2', ...bug, '--json')).toBe(1);
    const { violation, shrunk } = runDocumentSchema.parse(JSON.parse(sandbox.stdout));
    expect(violation?.property).toBe(PROPERTY);
    const file = shrunk?.scenario ?? '';
    expect(readFileSync(join(sandbox.directory, file), 'utf8')).toContain('\nmembers: 3\n');
    expect(await run('--scenario', file, ...bug, '--no-shrink')).toBe(1);
    expect(await run('--scenario', file)).toBe(0);
    const trace = shrunk?.trace ?? '';
    expect(await run('replay', trace, ...bug)).toBe(1);
    expect(sandbox.stdout).toMatch(/^Reproduced: every event/);
    expect(await run('replay', trace)).toBe(0);
  });

  it('has its known bugs searched for in separate campaigns', async () => {
    const asked: (readonly string[])[] = [];
    sandbox.launched = (argv) => {
      asked.push(argv);
      const failures = argv.includes('--mutant')
        ? [{ seed: 2, events: 9, violation: { property: PROPERTY } }]
        : [];
      return { code: 1, stdout: JSON.stringify({ failures }), stderr: '' };
    };
    expect(await run('mutants', '--system', './election.ts', '--seeds', '1..4')).toBe(0);
    expect(asked.map((argv) => argv.slice(0, 4))).toEqual(
      expect.arrayContaining([
        ['--mutant', 'two-votes', '--system', './election.ts'],
        ['--mutant', 'vote-not-saved', '--scenario', 'scenarios/five.yaml'],
      ]),
    );
    expect(await run('--system', './election.ts', '--mutant', 'two-vots')).toBe(2);
    expect(sandbox.stderr).toContain('did you mean two-votes?');
  });
});
