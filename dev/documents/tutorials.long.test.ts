import { spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { parse } from 'yaml';
import { ROOT, manual, timeless } from './testing/readme.ts';

/**
 * Follows the tutorials block by block, as a new user would, in an empty project with the tarball of the `npm
 * ci` build. The first tutorial performs the installation, so they run in order.
 */
const TUTORIALS = ['docs/getting-started.md', 'docs/test-a-service.md', 'docs/test-a-protocol.md'];

/** The files that the installation leaves for the next tutorial. */
const INSTALLED = new Set(['package.json', 'package-lock.json', 'node_modules']);

const folder = mkdtempSync(join(tmpdir(), 'lockstep-tutorial-'));
const project = join(folder, 'project');

/** Runs a command in a shell, without the environment of this vitest. Returns its output. */
function shell(command: string, cwd: string, exitCode = 0): string {
  const inherited = Object.entries(process.env).filter(
    ([name]) => !/^(?:VITEST|LOCKSTEP|NODE_ENV$|TEST$)/.test(name),
  );
  const env = { ...Object.fromEntries(inherited), NO_COLOR: '1' };
  const { stdout, stderr, status } = spawnSync('sh', ['-c', command], { cwd, env, encoding: 'utf8' });
  expect(status, `${command}\n${stdout}\n${stderr}`).toBe(exitCode);
  return stdout;
}

/** Runs each line of a block. A line that fails on purpose ends with `# exit code N`. Returns the output of the last. */
function runCommands(block: string): string {
  const outputs = block
    .trimEnd()
    .split('\n')
    .map((line) =>
      shell(line.replace('CHECKOUT', folder), project, Number(/# exit code (\d+)$/.exec(line)?.[1] ?? 0)),
    );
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
  mkdirSync(project);
  shell(`npm pack --ignore-scripts --silent --pack-destination '${folder}'`, ROOT);
});
beforeEach(() => {
  for (const name of readdirSync(project).filter((each) => !INSTALLED.has(each)))
    rmSync(join(project, name), { recursive: true });
});
afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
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
