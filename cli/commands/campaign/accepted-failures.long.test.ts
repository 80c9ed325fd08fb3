import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { writeTree } from '../../../platform/testing/temporary-project.ts';
import { campaignDocumentSchema, runDocumentSchema } from '../../../reports/testing/document-schemas.ts';
import { createBackend } from '../../../runner/create-backend.ts';
import { LOSES, THROWS, WAITS, moduleWith } from '../../../runner/testing/three-bugs.ts';
import { Sandbox } from '../../testing/sandbox.ts';

function projectAccepting(...failures: string[]) {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  const accept = (entries: readonly object[]) =>
    writeTree(sandbox.directory, { 'system.mjs': moduleWith(entries) });
  accept(failures.map((failure) => ({ failure, reason: 'see <ticket> 12' })));
  const command = async (...argv: string[]) => {
    const code = await sandbox.run(createBackend(sandbox.host()), ...argv);
    return { code, text: sandbox.stdout, all: (sandbox.stdout + sandbox.stderr).replace(/\s+/g, ' ') };
  };
  const run = (...argv: string[]) => command('--system', './system.mjs', ...argv);
  const campaign = async (...argv: string[]) =>
    campaignDocumentSchema.parse(JSON.parse((await run('--no-shrink', '--json', ...argv)).text));
  const read = (path: string) => readFileSync(join(sandbox.directory, path), 'utf8');
  return { sandbox, accept, command, run, campaign, read };
}

it('a campaign groups its failures by cause, whichever node has them', async () => {
  const { distinct } = await projectAccepting().campaign('--seeds', '1..30');
  expect(distinct).toMatchObject([
    { signature: LOSES, failures: 15 },
    { signature: WAITS, failures: 5 },
    { signature: THROWS, failures: 2 },
  ]);
});

it('the entry of a summary is rejected without a reason, and accepts the failure with one', async () => {
  const { run, accept, read } = projectAccepting();
  const { text } = await run('--seeds', '1..2', '--no-shrink');
  const [entry = '', literal = ''] = /accept: \[\{ failure: (".*"), reason: "" \}\]/.exec(text) ?? [];
  const failure = JSON.parse(literal) as string;
  expect(read('reports/out/system-2/report.txt')).toContain(entry);

  accept([{ failure, reason: '' }]);
  expect(await run('--seeds', '1..2')).toMatchObject({
    code: 2,
    all: expect.stringContaining('needs a reason') as string,
  });

  accept([{ failure, reason: 'known' }]);
  const passed = await run('--seeds', '1..2', '--require-complete');
  expect(passed.code).toBe(0);
  expect(passed.all).toMatch(/^PASSED .* no new failure, 1 run with an accepted failure/);
  expect(passed.all).toContain(`accepted "${LOSES}" in 1 run (seed 2): known`);
});

it('a mistyped property is an error', async () => {
  const { code, all } = await projectAccepting(LOSES.replace('right', 'rigth')).run('--seeds', '1..2');
  expect(code).toBe(2);
  expect(all).toContain("there is no property 'data-is-rigth'; did you mean data-is-right?");
});

it('a mistyped property is an error of the system, even if profiling its programs finds it', async () => {
  const { sandbox, run } = projectAccepting();
  writeTree(sandbox.directory, {
    'app.mjs': 'export const work = () => true;',
    'system.mjs': `import { defineSystem, program } from 'lockstep';
      const accept = [{ failure: 'no-crahs | all | boom', reason: 'known' }];
      export default defineSystem({ nodes: { app: program('./app.mjs') }, accept });`,
  });
  const { code, all } = await run('--seed', '1');
  expect(code).toBe(2);
  expect(all).toContain("there is no property 'no-crahs'; did you mean no-crash?");
});

it('other failures still fail, even in a run that has an accepted one', async () => {
  const { failures, accepted } = await projectAccepting(LOSES).campaign('--seeds', '1..10');
  expect(failures.map(({ seed }) => seed)).toEqual([3, 5, 6, 9, 10]);
  expect(accepted).toMatchObject({
    runs: 5,
    endedRuns: 0,
    failures: [{ failure: LOSES, runs: 5, firstSeed: 2 }],
  });
});

it('--until-failure continues past an accepted failure', async () => {
  const { seeds } = await projectAccepting(LOSES, WAITS).campaign('--seeds', '1..10', '--until-failure');
  expect(seeds.done).toBe(5);
});

it('a property counts only the runs in which it has held to the end', async () => {
  const { outcome, accepted, properties } = await projectAccepting(LOSES, WAITS, THROWS).campaign(
    '--seeds',
    '1..10',
  );
  expect({ outcome, accepted }).toMatchObject({ outcome: 'passed', accepted: { runs: 8, endedRuns: 2 } });
  expect(Object.fromEntries(properties.map(({ id, runs }) => [id, runs]))).toMatchObject({
    'no-crash': 8,
    'data-is-right': 4,
    'nobody-waits': 5,
  });
});

it.each([5, 6])(
  'seed %d does not pass, because no property holds beside its accepted failures',
  async (seed) => {
    const { run, campaign } = projectAccepting(LOSES, WAITS, THROWS);
    const vacuous = { outcome: 'vacuous', vacuous: ['no property has held beside the accepted failures'] };
    expect(await campaign('--seeds', `${seed}..${seed}`)).toMatchObject(vacuous);
    expect(
      runDocumentSchema.parse(JSON.parse((await run('--seed', String(seed), '--json')).text)),
    ).toMatchObject({ ...vacuous, outcome: 'incomplete' });
  },
);

it('a single run says that it had an accepted failure', async () => {
  const { code, all } = await projectAccepting(LOSES).run('--seed', '2');
  expect(code).toBe(0);
  expect(all).toMatch(/^PASSED .* with an accepted failure accepted "data-is-right/);
});

it('merged shards give the result of one campaign, and only they name an entry that has not occurred', async () => {
  const { run, command, campaign, sandbox } = projectAccepting(LOSES, WAITS, THROWS);
  const shards = [
    await run('--seeds', '1..4', '--shard', '1/2'),
    await run('--seeds', '1..4', '--shard', '2/2'),
  ];
  const files = readdirSync(sandbox.directory, { recursive: true, encoding: 'utf8' }).filter((name) =>
    /shard.*\.json$|-of-2\.json$/.test(name),
  );
  const merged = campaignDocumentSchema.parse(JSON.parse((await command('merge', ...files, '--json')).text));
  expect(merged.accepted).toEqual((await campaign('--seeds', '1..4')).accepted);
  expect(shards.map(({ all }) => all).join()).not.toContain('occurred in none');
  expect((await command('merge', ...files)).all).toContain(`"${THROWS}" occurred in none of 4 runs`);
});

it('JUnit skips an accepted failure and its property, and the HTML report lists it as text', async () => {
  const { run, campaign, read } = projectAccepting(LOSES);
  await run('--seeds', '1..3', '--no-shrink', '--junit', 'junit.xml');
  const { page = '' } = await campaign('--seeds', '1..3', '--report');
  expect(read('junit.xml')).toMatch(
    /name="data-is-right"[^>]*>\s*<skipped message="[^"]*has an accepted failure"/,
  );
  expect(read('junit.xml')).toContain('is accepted, and occurred in 1 run: see &lt;ticket&gt; 12');
  expect(read('junit.xml')).toContain('accept: [{ failure: ');
  expect(read(page)).toMatch(
    /<h2>Accepted failures<\/h2>\n<p>.*loses &#60;data&#62;.* in 1 run .*: see &#60;ticket&#62; 12/,
  );
  expect(read(page)).toMatch(/<code>accept.*failure.*nobody-waits/);
});

it('a replay shows its recorded failure, whatever has been accepted or fixed since', async () => {
  const { run, command, accept } = projectAccepting(LOSES);
  await run('--seed', '6', '--no-shrink');
  accept([{ failure: WAITS, reason: 'known' }]);
  const { code, text } = await command('replay', 'reports/out/system-6/trace.jsonl');
  expect(code).toBe(1);
  expect(text).toMatch(/VIOLATED +nobody-waits/);
});

it('accepting a failure is no fix of its shrunk scenario', async () => {
  const { run, command, accept } = projectAccepting();
  const { shrunk } = runDocumentSchema.parse(JSON.parse((await run('--seed', '2', '--json')).text));
  accept([{ failure: LOSES, reason: 'known' }]);
  const { code, all } = await command(
    '--scenario',
    shrunk?.scenario ?? '',
    '--nearby',
    '3',
    '--require-complete',
  );
  expect(code).toBe(4);
  expect(all).toContain('because an accepted failure of data-is-right still occurs');
  expect(all).not.toContain('not reproduced');
});
