import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import { workflowFile } from '../../cli/commands/init/starter-files.ts';
import { packageManagerOf } from '../../reports/package-manager.ts';

const ROOT = new URL('../../', import.meta.url);
const example = readFileSync(new URL('docs/examples/github-actions.yml', ROOT), 'utf8');
const own = readFileSync(new URL('.github/workflows/ci.yml', ROOT), 'utf8');
const shards = readFileSync(new URL('docs/examples/github-shards.yml', ROOT), 'utf8');

/**
 * Parses workflows with the parser of GitHub's own editors, and returns its errors in keys, values and
 * expressions.
 */
const PROGRAM = `
  import { readFileSync } from 'node:fs';
  import { NoOperationTraceWriter, convertWorkflowTemplate, parseWorkflow } from '@actions/workflow-parser';
  const complaints = JSON.parse(readFileSync(0, 'utf8')).map(async (content) => {
    const { context, value } = parseWorkflow({ name: 'lockstep.yml', content }, new NoOperationTraceWriter());
    const syntax = context.errors.getErrors().map(String);
    if (value === undefined) return syntax;
    const { errors = [] } = await convertWorkflowTemplate(context, value);
    return [...syntax, ...errors.map(({ Message }) => Message)];
  });
  process.stdout.write(JSON.stringify(await Promise.all(complaints)));
`;

/**
 * The parser uses a JSON import syntax that Node does not support, so bundle it and run it in a child
 * process.
 */
async function complaints(...workflows: readonly string[]): Promise<string[][]> {
  const { outputFiles } = await build({
    stdin: { contents: PROGRAM, resolveDir: fileURLToPath(ROOT) },
    bundle: true,
    platform: 'node',
    format: 'esm',
    write: false,
    banner: {
      js: "import { createRequire } from 'node:module'; const require = createRequire('file:///');",
    },
  });
  const directory = mkdtempSync(join(tmpdir(), 'lockstep-workflow-'));
  const program = join(directory, 'parse.mjs');
  writeFileSync(program, outputFiles[0]?.text ?? '');
  const input = JSON.stringify(workflows);
  const { stdout, stderr } = spawnSync(process.execPath, [program], { input, encoding: 'utf8' });
  rmSync(directory, { recursive: true });
  expect(stderr).toBe('');
  return z.array(z.array(z.string())).parse(JSON.parse(stdout));
}

const workflow = z.object({
  jobs: z.record(
    z.string(),
    z.object({ steps: z.array(z.object({ run: z.string().optional(), uses: z.string().optional() })) }),
  ),
});

/** The project's own workflow, and every one that users get. */
const WORKFLOWS = [
  ['.github/workflows/ci.yml', own],
  ['docs/examples/github-actions.yml', example],
  ['docs/examples/github-shards.yml', shards],
  ['docs/examples/github-check.yml', readFileSync(new URL('docs/examples/github-check.yml', ROOT), 'utf8')],
  ['the workflow of lockstep init', workflowFile(packageManagerOf('.')).text],
] as const;

describe.each(WORKFLOWS)('%s', (_name, text) => {
  it('uses only actions whose runtime GitHub still supports', () => {
    const { jobs } = workflow.parse(parse(text));
    const used = Object.values(jobs).flatMap((job) => job.steps.flatMap(({ uses }) => uses ?? []));
    // These versions run on Node 24. Earlier ones run on Node 20 or older.
    const current = ['actions/checkout@v7', 'actions/setup-node@v7', 'actions/upload-artifact@v7'];
    const others = ['actions/download-artifact@v8', 'mikepenz/action-junit-report@v6'];
    expect([...current, ...others]).toEqual(expect.arrayContaining(used));
    expect(used).toEqual(expect.arrayContaining(current));
  });
});

it("GitHub's parser accepts every workflow, and rejects a broken copy of each", async () => {
  const texts = WORKFLOWS.map(([, text]) => text);
  const found = await complaints(...texts, ...texts.map((text) => text.replace('steps:', 'step:')));
  expect(found.slice(0, texts.length).flat()).toEqual([]);
  expect(found.slice(texts.length)).not.toContainEqual([]);
});

it("GitHub's parser accepts the project's own workflow, and checks its expressions", async () => {
  const [none, some] = await complaints(own, own.replace('fromJSON(', 'fromJSN('));
  expect(none).toEqual([]);
  expect(some).not.toEqual([]);
});

describe('docs/examples/github-actions.yml', () => {
  it("is accepted by GitHub's parser, which rejects a broken copy", async () => {
    const mistakes = [
      ['runs-on:', 'run-on:'],
      ['timeout-minutes: 240', 'timeout-minutes: soon'],
      ["cron: '17 2 * * *'", "cron: '17 2 * *'"],
      ['github.sha }}', 'github.sha) }}'],
      ["github.event_name == 'schedule'", "nobody.event_name == 'schedule'"],
      ['  checks: write', ' checks: write'],
    ] as const;
    for (const [right] of mistakes) expect(example).toContain(right);
    const wrong = mistakes.map(([right, mistake]) => example.replace(right, mistake));
    const noMatrix = shards.replace('matrix.part }}/', 'metrics.part }}/');
    const [found, ofShards, ofNoMatrix, ...others] = await complaints(example, shards, noMatrix, ...wrong);
    expect({ found, ofShards }).toEqual({ found: [], ofShards: [] });
    expect(ofNoMatrix).not.toEqual([]);
    expect(others.map((each) => each.length > 0)).toEqual(mistakes.map(() => true));
  });

  it('runs only scripts that exist', () => {
    const { jobs } = workflow.parse(parse(example));
    const steps = Object.values(jobs).flatMap((job) => job.steps);
    const scripts = steps.flatMap(({ run }) => /^(\S+\.sh) /.exec(run ?? '')?.[1] ?? []);
    expect(scripts).toEqual(['docs/examples/gate.sh', 'docs/examples/gate.sh']);
    for (const script of scripts) expect(existsSync(fileURLToPath(new URL(script, ROOT)))).toBe(true);
  });
});
