import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { createBackend } from '../../runner/create-backend.ts';
import { bundleOf, sharedScriptsOf } from '../bundle/build.mjs';
import { variantScripts } from '../bundle/bundle.mjs';
import { commandsOf } from './testing/page-commands.ts';
import { ROOT, block, manual } from './testing/readme.ts';
import { excerpts, expectTranscripts } from './testing/transcripts.ts';

/* The transcripts that show what a numbered seed of the cluster draws. `npm run renew` rewrites them. */

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => sandbox.remove());

/** Runs those of a page's commands that contain a word, and returns the output of the last. */
async function outputOf(page: string, word: string): Promise<string> {
  const { lockstep } = commandsOf(manual.get(page) ?? '');
  for (const line of lockstep.filter((each) => each.includes(word))) {
    sandbox.stdout = '';
    expect(await sandbox.run(createBackend(sandbox.host()), ...line.split(' '))).toBe(0);
  }
  return sandbox.stdout;
}

/** Runs a bundle of the command, with the flag without which its code caches do not apply. */
function sim(bundle: string, ...options: string[]) {
  const argv = ['--max-semi-space-size=32', bundle, ...options];
  return spawnSync(process.execPath, argv, { cwd: sandbox.directory, encoding: 'utf8' });
}

it('the README and the page on the promises show the output of the first command', async () => {
  const { status, stdout } = sim(fileURLToPath(await bundleOf('sim')), '--seed', '42');

  expect(status, stdout).toBe(0);
  await expectTranscripts('README.md', { 'npm run sim -- --seed 42': stdout });
  await expectTranscripts('docs/cluster/controllers.md', {
    'the four promises': excerpts(stdout, /^PASSED[^]*?join validation.*/),
  });
});

it('the guide to inspection shows the story of a failover, and the faults behind a wait', async () => {
  const page = 'docs/guides/inspect.md';
  writeFileSync(join(sandbox.directory, 'long-wait.yaml'), block('long-wait.yaml'));
  sandbox.tickMs = 0;

  const story = await outputOf(page, 'ordinary-failover');
  const explained = await outputOf(page, 'long-wait');

  expect(story).toMatch(/was the leader[^]*became the leader[^]*ended an outage/);
  expect(explained.match(/(?<=^ {13}0:\d\d {2})\w+/gm)).toEqual(['crash', 'isolate']);
  await expectTranscripts(page, {
    'story of a failover': story,
    'the long wait': explained.replace(/\n {2}tried .*/, ''),
  });
});

it('the page on regions shows that the minority is not served', async () => {
  const page = 'docs/cluster/regions.md';
  writeFileSync(join(sandbox.directory, 'two-regions.yaml'), block('two-regions.yaml'));

  const output = await outputOf(page, 'two-regions');

  await expectTranscripts(page, {
    'two regions': excerpts(output, /^ {2}regions .*\n.*\n.* during the partition .* west 0 of .*/m),
  });
});

it('the guide to debugging introduces a bug in a unique line, and shows its report', async () => {
  const page = 'docs/guides/debugging.md';
  const [, file = '', before = '', after = ''] =
    /<!-- change: (\S+) -->\n\n```diff\n-(.*)\n\+(.*)\n```/.exec(manual.get(page) ?? '') ?? [];
  const whole = readFileSync(join(ROOT, file), 'utf8');
  expect(whole.split(`${before}\n`)).toHaveLength(2);
  const shared = await sharedScriptsOf('sim');
  const bundle = join(dirname(shared), 'sim+debugging-example.mjs');
  const patched = new Map([[file, whole.replace(before, after)]]);
  for (const { path, contents } of await variantScripts({ file: bundle, shared, patched }))
    writeFileSync(path, contents);

  let [seed, stdout] = [0, ''];
  while (seed < 50 && !stdout.startsWith('VIOLATED  votes-for-up-to-date '))
    ({ stdout } = sim(bundle, '--scenario', 'swarm', '--no-shrink', '--seed', String((seed += 1))));

  const failure = excerpts(
    stdout,
    /^VIOLATED {2}votes-for-up-to-date .*/m,
    /^ {2}found .*(?:\n {2}(?: |expected|actual).*)+/m,
    /^ {2}\d+:\d\d\.\d{6} .*(?:\n {16,}.*)*(?![^]*\n {2}\d+:\d\d\.\d{6} +\S+ +receives vote request)/m,
    /^ {2}replay .*/m,
  );
  await expectTranscripts(page, { failure }, (text) => text.replaceAll(/swarm-\d+/g, `swarm-${seed}`));
});
