import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { tarballIn } from './tarball.mjs';

/**
 * `node .ci/package-managers.mjs MANAGER tarball|git` installs Lockstep into an empty project with the command in the
 * manual. It then runs `init`, the commands that Lockstep prints up to the replay of a failure, and those of the
 * generated workflow.
 */
const [manager = '', way = 'tarball'] = process.argv.slice(2);

/** For each manager, its row in the manual's tables, and the package that provides it. */
const MANAGERS = new Map([
  ['npm-11', { row: 'npm', provider: 'npm@11.19.1' }],
  ['npm-12', { row: 'npm', provider: 'npm@12.2.3' }],
  ['pnpm', { row: 'pnpm', provider: 'pnpm@12.31.0' }],
  ['yarn', { row: 'Yarn', provider: '@yarnpkg/cli-dist@4.19.0' }],
]);
const { row, provider } = MANAGERS.get(manager) ?? assert.fail(`no such package manager: ${manager}`);
const [fromTarball = '', lockstep = '', fromGit = ''] = readFileSync('docs/reference/install.md', 'utf8')
  .split('\n')
  .filter((line) => line.startsWith(`| ${row} `))
  .flatMap((line) => [...line.matchAll(/`(.+?)`/g)].map(([, command]) => command));

const folder = mkdtempSync(join(tmpdir(), 'lockstep-manager-'));
const [project, tools, repository] = [
  join(folder, 'project'),
  join(folder, 'tools'),
  join(folder, 'lockstep.git'),
];
/** Yarn takes no `file:` URL, so git itself maps this address to the local repository. */
const GIT_URL = 'https://git.invalid/lockstep.git';
const env = {
  ...process.env,
  PATH: [join(tools, 'node_modules/.bin'), process.env['PATH']].join(delimiter),
  GIT_CONFIG_COUNT: '1',
  GIT_CONFIG_KEY_0: `url.file://${repository}.insteadOf`,
  GIT_CONFIG_VALUE_0: GIT_URL,
  NO_COLOR: '1',
  YARN_ENABLE_TELEMETRY: '0',
  YARN_NPM_REGISTRY_SERVER: output('npm', 'config', 'get', 'registry'),
};
try {
  output('npm', 'install', '--prefix', tools, '--no-audit', '--no-fund', provider);
  mkdirSync(project);
  const stated = manager === 'yarn' ? { packageManager: provider.replace('@yarnpkg/cli-dist', 'yarn') } : {};
  writeFileSync(
    join(project, 'package.json'),
    JSON.stringify({ name: 'project', type: 'module', ...stated }),
  );
  if (way === 'git') {
    output('git', 'clone', '--quiet', '--bare', '.', repository);
    run(
      fromGit.replaceAll(
        'URL#COMMIT',
        `git+${manager === 'yarn' ? GIT_URL : `file://${repository}`}#${output('git', 'rev-parse', 'HEAD')}`,
      ),
    );
  } else {
    tarballIn(project);
    run(fromTarball);
  }

  const steps = run(`${lockstep} init`);
  run(printed(steps, /for the test +(.+)/));
  const campaign = printed(steps, /find the bug +(.+)/);
  assert.ok(campaign.startsWith(lockstep), campaign);
  for (const command of [campaign, printed(steps, /in a test +(.+)/)])
    findsBug(printed(findsBug(command), /^ +replay +(.+)/m));

  // The workflow's last two commands install and test. Any before them set up the package manager.
  const workflow = readFileSync(join(project, '.github/workflows/lockstep.yml'), 'utf8');
  const [install = '', test = ''] = [...workflow.matchAll(/- run: (.+)/g)]
    .map(([, command]) => command)
    .slice(-2);
  for (const name of ['node_modules', '.pnp.cjs', '.yarn'])
    rmSync(join(project, name), { recursive: true, force: true });
  run(install);
  findsBug(test);
  process.stdout.write(`${provider}, ${way}: the printed commands find and replay the bug\n`);
} finally {
  rmSync(folder, { recursive: true, force: true });
}

/**
 * Runs a program in the checkout, and returns its output.
 *
 * @param {string} program
 * @param {string[]} args
 */
function output(program, ...args) {
  return execFileSync(program, args, { encoding: 'utf8', stdio: 'pipe' }).trim();
}

/**
 * Runs a command line in the project, and returns its output.
 *
 * @param {string} command
 */
function run(command, expected = 0) {
  process.stdout.write(`$ ${command}\n`);
  const { status, stdout, stderr } = spawnSync(command, { cwd: project, env, shell: true, encoding: 'utf8' });
  assert.equal(status, expected, `exit code ${status}\n${stdout}\n${stderr}`);
  assert.doesNotMatch(stdout + stderr, /npx lockstep/);
  return stdout + stderr;
}

/** @param {string} command */
function findsBug(command) {
  const text = run(command, 1);
  assert.match(text, /both have ticket/i);
  return text;
}

/**
 * Returns the command that a pattern captures in Lockstep's output.
 *
 * @param {string} text
 * @param {RegExp} pattern
 */
function printed(text, pattern) {
  return pattern.exec(text)?.[1] ?? assert.fail(`nothing matches ${pattern}:\n${text}`);
}
