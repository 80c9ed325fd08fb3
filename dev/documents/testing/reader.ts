import { spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import { tarballIn } from '../../../.ci/tarball.mjs';
import { parse } from 'yaml';
import { ROOT, manual } from './readme.ts';

/** The files that the installation leaves for the next page. */
const INSTALLED = /^(?:package(?:-lock)?\.json|node_modules|lockstep-.*\.tgz)$/;

/**
 * The folders of a new user: an empty project with the tarball of the current build, and a clone of the last commit for
 * the commands that begin with `npm run sim`.
 */
export class Reader {
  private readonly folder = mkdtempSync(join(tmpdir(), 'lockstep-manual-'));
  private readonly project = join(this.folder, 'project');
  private readonly checkout = join(this.folder, 'checkout');

  install(): void {
    mkdirSync(this.project);
    tarballIn(this.project);
    // The commands of the installation are in the text and in a table.
    const commands =
      manual.get('docs/reference/install.md')?.match(/(?<=`)npm (?:init|install) [^`]+/g) ?? [];
    expect(commands).toHaveLength(3);
    for (const command of commands) shell(command, this.project);
    shell(`git clone --quiet --shared . '${this.checkout}'`, ROOT);
    symlinkSync(join(ROOT, 'node_modules'), join(this.checkout, 'node_modules'));
  }

  /** Undoes all that a page has done. */
  reset(): void {
    for (const name of readdirSync(this.project).filter((each) => !INSTALLED.test(each)))
      rmSync(join(this.project, name), { recursive: true });
    shell('git checkout --quiet . && git clean -fdxq -e build -e node_modules', this.checkout);
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }

  /** Runs a command, and returns its output. One that fails on purpose ends with `# exit code N`. */
  run(command: string): string {
    const exitCode = Number(/# exit code (\d+)$/.exec(command)?.[1] ?? 0);
    return shell(command, command.includes('npm run sim') ? this.checkout : this.project, exitCode);
  }

  /** Saves a file. If a command has written it already, it must be as shown, apart from a scenario's layout and digest. */
  save(name: string, text: string): void {
    const content = (whole: string): unknown =>
      name.endsWith('.yaml') ? parse(whole.replace(/(?<=simulator: |origin: )\S+/g, 'any')) : whole;
    for (const path of [this.project, this.checkout].map((folder) => join(folder, name))) {
      mkdirSync(dirname(path), { recursive: true });
      if (existsSync(path)) expect(content(readFileSync(path, 'utf8'))).toEqual(content(text));
      else writeFileSync(path, text);
    }
  }

  /** Applies a diff of one hunk to a file of the project, or else of the checkout. */
  change(name: string, diff: string): void {
    const path = join(existsSync(join(this.project, name)) ? this.project : this.checkout, name);
    const before = diff.replace(/^\+.*\n/gm, '').replace(/^./gm, '');
    const after = diff.replace(/^-.*\n/gm, '').replace(/^./gm, '');
    const parts = readFileSync(path, 'utf8').split(before);
    expect(parts, `${path} has these lines once:\n${before}`).toHaveLength(2);
    writeFileSync(path, parts.join(after));
  }
}

/** Runs a command in a shell, without the environment of this vitest. Returns its output. */
function shell(command: string, cwd: string, exitCode = 0): string {
  const inherited = Object.entries(process.env).filter(
    ([name]) => !/^(?:VITEST|LOCKSTEP|NODE_ENV$|TEST$)/.test(name),
  );
  // Without a terminal, npx would download a missing package without asking.
  const env = { ...Object.fromEntries(inherited), NO_COLOR: '1', npm_config_yes: 'false' };
  const { stdout, stderr, status } = spawnSync('sh', ['-ec', command], {
    cwd,
    env,
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
  });
  expect(status, `${command}\n${stdout}\n${stderr}`).toBe(exitCode);
  return stdout;
}
