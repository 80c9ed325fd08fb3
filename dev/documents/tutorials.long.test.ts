import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { parse } from 'yaml';
import { ROOT, manual, timeless } from './testing/readme.ts';

/**
 * Follows the tutorials block by block, as a new user would, in an empty project with the tarball of the current
 * build.
 */
const TUTORIALS = [
  'docs/cluster/getting-started.md',
  'docs/your-code/test-a-service.md',
  'docs/your-code/test-a-protocol.md',
];

/** The files that the installation leaves for the next tutorial. */
const INSTALLED = /^(?:package(?:-lock)?\.json|node_modules|lockstep-.*\.tgz)$/;

const project = mkdtempSync(join(tmpdir(), 'lockstep-tutorial-'));

/** Runs a command in a shell, without the environment of this vitest. Returns its output. */
function shell(command: string, cwd: string, exitCode = 0): string {
  const inherited = Object.entries(process.env).filter(
    ([name]) => !/^(?:VITEST|LOCKSTEP|NODE_ENV$|TEST$)/.test(name),
  );
  // Without a terminal, npx would download a missing package without asking.
  const env = { ...Object.fromEntries(inherited), NO_COLOR: '1', npm_config_yes: 'false' };
  const { stdout, stderr, status } = spawnSync('sh', ['-c', command], { cwd, env, encoding: 'utf8' });
  expect(status, `${command}\n${stdout}\n${stderr}`).toBe(exitCode);
  return stdout;
}

/** Runs each line of a block. A line that fails on purpose ends with `# exit code N`. Returns the output of the last. */
function runCommands(block: string): string {
  const outputs = block
    .trimEnd()
    .split('\n')
    .map((line) => shell(line, project, Number(/# exit code (\d+)$/.exec(line)?.[1] ?? 0)));
  return outputs.at(-1) ?? '';
}

/** Saves a file. If a command has written it already, it must be as shown, apart from a scenario's layout and digest. */
function saveOrCompare(path: string, text: string): void {
  const content = (whole: string): unknown =>
    path.endsWith('.yaml') ? parse(whole.replace(/(?<=simulator: |origin: )\S+/g, 'any')) : whole;
  if (existsSync(path)) expect(content(readFileSync(path, 'utf8'))).toEqual(content(text));
  else writeFileSync(path, text);
}

/** Applies a diff of one hunk. */
function applyDiff(path: string, diff: string): void {
  const before = diff.replace(/^\+.*\n/gm, '').replace(/^./gm, '');
  const after = diff.replace(/^-.*\n/gm, '').replace(/^./gm, '');
  const parts = readFileSync(path, 'utf8').split(before);
  expect(parts, `${path} has these lines once:\n${before}`).toHaveLength(2);
  writeFileSync(path, parts.join(after));
}

beforeAll(() => {
  shell(`npm pack --ignore-scripts --silent --pack-destination '${project}'`, ROOT);
  // The commands of the installation are in the text and in a table.
  const commands = manual.get('docs/reference/install.md')?.match(/(?<=`)npm (?:init|install) [^`]+/g) ?? [];
  expect(commands).toHaveLength(3);
  for (const command of commands) shell(command, project);
}, 600_000);
beforeEach(() => {
  for (const name of readdirSync(project).filter((each) => !INSTALLED.test(each)))
    rmSync(join(project, name), { recursive: true });
});
afterAll(() => {
  rmSync(project, { recursive: true, force: true });
});

it.each(TUTORIALS)('%s works as written', { timeout: 0 }, (path) => {
  const blocks = [
    ...(manual.get(path) ?? '').matchAll(/^(?:<!-- (\w+): (.*) -->\n\n)?```(\w+)\n([^]*?)^```/gm),
  ];
  expect(blocks).not.toEqual([]);
  let output = '';
  for (const [whole, marker, name = '', language, text = ''] of blocks) {
    if (language === 'sh') output = runCommands(text);
    else if (marker === 'file') saveOrCompare(join(project, name), text);
    else if (marker === 'change') applyDiff(join(project, name), text);
    else if (marker === 'transcript')
      expect(timeless(output).join('\n')).toContain(timeless(text).join('\n'));
    else expect.fail(`a block that this test cannot follow:\n${whole}`);
  }
});
