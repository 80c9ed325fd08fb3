import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { shardOf } from './shard.mjs';

/**
 * `node .ci/last-release.mjs build` builds the last release from the repository's history. With a commit after
 * `build`, it builds that release in `build/release-COMMIT` instead.
 *
 * `node .ci/last-release.mjs SHARD` gives the release's examples and today's `dev/found/` to both versions. What the release fails
 * must not pass today: neither the campaign, nor a replay that still has the events of the release's failure. A seed may
 * generate another run today, so a replay that diverges earlier proves nothing.
 */
const [task = '', commit] = process.argv.slice(2);
const RELEASE = resolve('build/last-release');
const TODAY = resolve('.');

/** @typedef {{ name: string, cwd: string, system: string, seeds: string, install?: () => void }} Subject */

if (task === 'build')
  build(commit ?? lastRelease(), commit === undefined ? RELEASE : resolve(`build/release-${commit}`));
else {
  const problems = shardOf([...examples(), ...foundBugs()], task).flatMap(compare);
  assert.deepEqual(problems, []);
}

/** Each release has a folder in `dev/released/` that is named after its commit. */
function lastRelease() {
  const commits = readdirSync('dev/released').filter((name) => /^[\da-f]{8}$/.test(name));
  const [last = ''] = String(git('merge-base', '--independent', ...commits)).split('\n');
  return last;
}

/**
 * @param {string} release a commit
 * @param {string} folder
 */
function build(release, folder) {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  execFileSync('tar', ['-x', '-C', folder], { input: git('archive', release) });
  install(folder);
  process.stdout.write(`built the release ${release}\n`);
}

/** @param {string[]} words */
function git(...words) {
  return execFileSync('git', words, { maxBuffer: 2 ** 30 });
}

/** @param {string} cwd */
function install(cwd) {
  execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd, stdio: 'pipe' });
}

/** @returns {Subject[]} */
function examples() {
  return readdirSync(join(RELEASE, 'examples')).flatMap((name) => {
    const system = name.endsWith('.ts') ? `examples/${name}` : `examples/${name}/system.ts`;
    const text = existsSync(join(RELEASE, system)) ? readFileSync(join(RELEASE, system), 'utf8') : '';
    // The long jobs `go` and `go-servers` check the examples that need Go.
    if (!/^export default/m.test(text) || text.includes('goProgram(')) return [];
    return { name: system, cwd: RELEASE, system: `./${system}`, seeds: '1..100' };
  });
}

/** @returns {Subject[]} */
function foundBugs() {
  return readdirSync(join(TODAY, 'dev/found')).flatMap((name) => {
    const source = join(TODAY, 'dev/found', name);
    if (!existsSync(join(source, 'package.json'))) return [];
    const { bug } = JSON.parse(readFileSync(join(source, 'package.json'), 'utf8'));
    const cwd = join(RELEASE, 'build/found', name);
    return {
      name: `dev/found/${name}`,
      cwd,
      system: './system.ts',
      seeds: bug.seeds,
      install() {
        cpSync(source, cwd, { recursive: true });
        install(cwd);
      },
    };
  });
}

/**
 * Returns what passes today although the release fails it.
 *
 * @param {Subject} subject
 */
function compare(subject) {
  const { name, cwd, system, seeds } = subject;
  subject.install?.();
  const sim = (/** @type {string} */ root, /** @type {string[]} */ ...options) => {
    const command = [join(root, 'cli/launch.mjs'), 'sim', ...options, '--json'];
    const { stdout, stderr } = spawnSync(process.execPath, command, {
      cwd,
      encoding: 'utf8',
      maxBuffer: 2 ** 28,
    });
    const document = JSON.parse(stdout);
    assert.equal(document.error, undefined, `${name}: ${document.error?.message}`);
    return { ...document, notes: stderr };
  };
  const campaign = ['--system', system, '--seeds', seeds, '--until-failure', '--no-shrink', '--jobs', '1'];
  const [failure] = sim(RELEASE, ...campaign, '--out', 'reports/out/release').failures;
  if (failure === undefined) {
    process.stdout.write(`${name}: the release finds no failure\n`);
    return [];
  }
  const today = sim(TODAY, ...campaign, '--out', 'reports/out/today', '--require-complete');
  const { trace } = failure.files;
  const replay = sim(TODAY, 'replay', trace, '--require-complete');
  const footer = readFileSync(resolve(cwd, trace), 'utf8').trimEnd().split('\n').length;
  const hasSameEvents = Number(/diverges at line (\d+)/.exec(replay.notes)?.[1] ?? footer) >= footer;
  const { property } = failure.violation;
  process.stdout.write(
    `${name}: the release fails ${property}; today's campaign is ${today.verdict}, and the replay ${replay.verdict}${hasSameEvents ? '' : ', with other events'}\n`,
  );
  return [
    ...(today.verdict === 'passed' ? [`${name}: the campaign passes`] : []),
    ...(replay.verdict === 'passed' && hasSameEvents
      ? [`${name}: the replay of seed ${failure.seed} passes`]
      : []),
  ];
}
