import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createBackend } from '../../runner/create-backend.ts';
import type { Sandbox } from '../../cli/testing/sandbox.ts';
import { MergedTrace, readRecording } from '../../extensions/live/index.ts';
import { missingOutput } from './testing/missing-output.ts';
import { releasedProject, releasedText, unpacked } from './testing/released-project.ts';
import { expectSamePlan, linesOf } from './testing/stored-trace.ts';
import { SCENARIOS, SECRETS, SHARDS, mergedResultIn } from './testing/stored-files.ts';

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = releasedProject();
  sandbox.environment = { ...SECRETS };
  for (const [name, value] of Object.entries(SECRETS)) vi.stubEnv(name, value);
});
afterEach(() => {
  sandbox.remove();
  vi.unstubAllEnvs();
});

const run = (...argv: string[]): Promise<number> => sandbox.run(createBackend(sandbox.host()), ...argv);

async function documentOf(...argv: string[]): Promise<Record<string, unknown>> {
  await run(...argv, '--json');
  return JSON.parse(sandbox.stdout) as Record<string, unknown>;
}

describe('a scenario file', () => {
  it.each(SCENARIOS)('%s has the same plan', (file, trace) => expectSamePlan(sandbox, file, trace));

  it.each(['no-majority.yaml', 'undecided.yaml', 'balanced.yaml', 'outage.yaml', 'measured.yaml'])(
    '%s still runs',
    async (file) => {
      expect(await documentOf('--scenario', `./${file}`, '--seed', '1')).toHaveProperty('verdict');
    },
  );

  it('from a search takes the same steps to the same violation', async () => {
    const [, ...events] = linesOf(sandbox, 'stored/explored/trace.jsonl.gz');
    expect(await documentOf('--scenario', './stored/explored/scenario.yaml')).toMatchObject({
      events: events.length - 1,
      violation: { property: 'no-two-customers-have-the-same-ticket' },
    });
  });
});

it.each([
  ['a configuration', ['check-config', 'ctrl1.yaml'], 'check-config', ['verdict', 'settings', 'start']],
  ['an haproxy.cfg', ['check-config', 'haproxy.cfg'], 'check-haproxy', ['verdict', 'settings']],
  [
    'a history',
    ['check-history', 'history.jsonl', '--model', 'register'],
    'check-history',
    ['verdict', 'window'],
  ],
] as const)('%s keeps its meaning', async (_what, argv, name, fields) => {
  const then = JSON.parse(releasedText(`documents/${name}.json`)) as Record<string, unknown>;
  const meaning = Object.fromEntries(fields.map((field) => [field, then[field]]));
  expect(Object.values(meaning)).not.toContain(undefined);
  expect(await documentOf(...argv)).toMatchObject(meaning);
});

describe('a trace', () => {
  it('of a bug that has been fixed is checked in nearby runs', async () => {
    writeFileSync(join(sandbox.directory, 'forgetful-voters.ts'), "export { default } from './voters.ts';");
    expect(await run('replay', 'stored/voters/shrunk/trace.jsonl', '--nearby', '20', '--json')).toBe(0);
    expect(missingOutput('documents/fixed-replay.json', sandbox.stdout)).toEqual([]);
  });

  it('with an origin is checked in the original run, once its own run passes', async () => {
    const [respond, save] = ['out.respond(input.id, given.length);', 'out.save(given);'];
    const fixed = releasedText('numbers.ts').replace(save, respond).replace(respond, save);
    writeFileSync(join(sandbox.directory, 'numbers.ts'), fixed);
    const { recheck } = await documentOf('replay', 'stored/numbers/shrunk/trace.jsonl', '--nearby', '5');
    expect(recheck).toMatchObject({ origin: { variants: 9, isServing: true } });
  });

  it('of a script names the script that repeats it', async () => {
    expect(await run('replay', 'stored/script.jsonl')).toBe(2);
    expect(sandbox.stderr).toContain('script.ts:4');
  });
});

it.each([
  ['stored', '--seeds 1..12 --scenario ./raft.yaml --properties linearizable,log-matching'],
  ['kept-63c6cb2c/stored', '--seeds 1..100000 --scenario calm'],
])('the interrupted campaign in %s is read, and is not resumed with other code', async (folder, campaign) => {
  const name = readdirSync(join(sandbox.directory, folder)).find((each) => each.endsWith('.record')) ?? '';
  const [, content] = linesOf(sandbox, `${folder}/${name}`);
  const { code } = content as { readonly code: string };
  expect(await run(...campaign.split(' '), '--jobs', '1', '--out', folder, '--resume')).toBe(2);
  expect(sandbox.stderr).toContain(`the code of Lockstep has changed (it was ${code}`);
});

it.each(SHARDS)('the shards in %s are merged', async (folder, document) => {
  expect(await documentOf('merge', folder)).toMatchObject(mergedResultIn(document));
});

/** An effect of a step. A sent message includes its fields. */
interface Effect {
  readonly message?: { readonly kind: string };
}

/** A step in the release's recording format. */
interface Recorded {
  readonly did: readonly Effect[];
}

/** Returns the kind and the fields of a sent message. */
const outlineOf = ({ message }: Effect): string[] =>
  message === undefined ? [] : [`${message.kind}: ${Object.keys(message).join(' ')}`];

/** The name of each kind of step in a trace. */
function kindOf(step: Recorded): string {
  if ('receive' in step) return 'deliver';
  return ['start', 'request', 'timer'].find((kind) => kind in step) ?? 'unknown';
}

it.each([
  ['stored/recording.jsonl.gz', 'ctrl1'],
  ['stored/recording-63c6cb2c.jsonl.gz', 'ctrl2'],
])("the controller's recording %s is read in full", async (file, name) => {
  const path = unpacked(sandbox, file);
  const recorded = linesOf(sandbox, path) as Recorded[];
  const sent = recorded.flatMap(({ did }) => did.flatMap(outlineOf));
  const found: { kinds: string[]; sent: string[] } = { kinds: [], sent: [] };
  const steps = readRecording(join(sandbox.directory, path));
  for await (const { e, effects = [] } of new MergedTrace([steps], String).events()) {
    found.kinds.push(e);
    found.sent.push(...(effects as Effect[]).flatMap(outlineOf));
  }
  expect(found).toEqual({ kinds: recorded.map(kindOf), sent });

  const code = await run('replay-recording', path, '--trace', '--json');
  // The current controller may behave differently. The command then reports that different code made the
  // recording.
  if (code === 3) expect(sandbox.stdout).toContain('It was recorded with other code');
  else
    expect(JSON.parse(sandbox.stdout)).toMatchObject({
      verdict: 'same',
      recordings: [{ name, steps: recorded.length }],
    });
});
