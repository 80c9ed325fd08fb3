import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { STARTER_FILES } from '../../cli/commands/init/starter-files.ts';
import { EXIT } from '../../cli/exit-code.ts';
import { readArguments } from '../../cli/testing/read-arguments.ts';
import { createBackend } from '../../runner/create-backend.ts';
import { commandsOf } from './testing/page-commands.ts';
import { projectFiles } from './testing/project-files.ts';
import { ROOT, anchorsOf, block, example, manual, readme, timeless, transcript } from './testing/readme.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';

const PAGES = new Map([['README.md', readme], ...manual, ...projectFiles(/\.md$/)]);

/**
 * Commands that have their own tests, because they start processes, need a failed run, run until they are
 * stopped, or need a database or Go.
 */
const PARSED_ONLY = new Set([
  ...['ctl', 'cluster', 'controller', 'merge', 'mutants', 'replay-recording', 'try', 'why', 'worker'],
  'lockstep/system.ts',
  // It imports the repository's sources. extensions/live/simulated/campaigns.slow.test.ts runs it.
  'extensions/live/simulated/testing/controllers.ts',
  ...['system.ts', 'scenarios/no-leader.yaml'].map((file) => `examples/hashicorp-raft/${file}`),
  'check',
  'go',
  'service',
  '--changed',
]);

/** Returns the broken links of a page. */
function brokenLinks(path: string, page: string): readonly string[] {
  return [...page.matchAll(/\]\((?!https?:)([^)\s]*)\)/g)].flatMap(([, link = '']) => {
    const [file = '', anchor] = link.split('#');
    const target = file === '' ? path : join(dirname(path), file);
    if (!existsSync(join(ROOT, target))) return [`${path}: ${link}`];
    const there = PAGES.get(target);
    return anchor === undefined || there === undefined || anchorsOf(there).includes(anchor)
      ? []
      : [`${path}: ${link}`];
  });
}

/** Reduces a command to one short run, so that the test is fast. */
function shortened(argv: readonly string[]): string[] {
  if (/^(?:list|check-|replay|show|init|help|--help)/.test(argv[0] ?? '')) return [...argv];
  if (argv[0] === 'explain') return [...argv, '--duration', '1s'];
  if (argv[0] === 'explore')
    return argv.includes('--depth') ? argv.with(argv.indexOf('--depth') + 1, '3') : [...argv, '--depth', '5'];
  const short = argv.flatMap((word, at) => {
    const before = argv[at - 1];
    if ([word, before].some((each) => ['--for', '--duration', '--jobs', '--until-sure'].includes(each ?? '')))
      return [];
    if (word === '--until-reached' || word === '--no-shrink' || word === '--keep') return [];
    if (before === '--shard') return ['1/1'];
    return before === '--seeds' ? [word.replace(/^(\d+)\.\..*/, '$1..$1')] : [word];
  });
  if (!short.includes('--seeds') && !short.includes('--seed')) short.push('--seeds', '1..1');
  return [...short, '--duration', '1s', '--no-shrink', ...(short.includes('--seeds') ? ['--jobs', '1'] : [])];
}

/** A file that `init` writes. */
const starter = (name: string): string | undefined => STARTER_FILES.find(({ path }) => path === name)?.text;

/** Create the command's input files: the page's own file, or a substitute of the same kind. */
async function provide(sandbox: Sandbox, argv: readonly string[], page: string): Promise<void> {
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(sandbox.directory, path)), { recursive: true });
    writeFileSync(join(sandbox.directory, path), text);
  };
  for (const word of argv) {
    const name = word.replace(/^\.\//, '');
    if (existsSync(join(sandbox.directory, name)) || !/\.(?:ts|yaml|jsonl|cfg)$/.test(name)) continue;
    if (name === 'haproxy.cfg') {
      write(name, readFileSync(join(ROOT, 'scenarios/nodes/balancer/testing/haproxy.cfg'), 'utf8'));
    } else if (name.endsWith('/trace.jsonl')) {
      await sandbox.run(
        createBackend(sandbox.host()),
        ...['--scenario', 'calm', '--seed', '1', '--duration', '1s', '--trace'],
      );
      write(name, readFileSync(join(sandbox.directory, 'reports/out/calm-1/trace.jsonl'), 'utf8'));
    } else if (starter(name) !== undefined) {
      write(name, starter(name) ?? '');
    } else if (existsSync(join(ROOT, name))) {
      write(name, readFileSync(join(ROOT, name), 'utf8'));
    } else if (name.endsWith('/scenario.yaml')) {
      write(name, 'name: shrunk\nsummary: a run that was shrunk\n');
    } else if (argv.includes('--config') || argv.includes('check-config')) {
      write(name, readFileSync(join(ROOT, 'docs/examples/articles.yaml'), 'utf8'));
    } else {
      const source = [page, ...PAGES.values()].find((each) => hasFile(each, name, argv.includes('--system')));
      if (source === undefined) throw new Error(`no page has ${name}`);
      // Write all files of that page, and the examples that it names, because the file may import them.
      for (const [, file = ''] of source.matchAll(/<!-- file: (\S+) -->/g)) write(file, block(file, source));
      for (const [, file = ''] of source.matchAll(/^system: \.\/(\S+)$/gm))
        if (existsSync(join(ROOT, 'examples', file))) write(file, example(file));
    }
  }
  const [command, file = ''] = argv;
  if (command === 'replay' && file.endsWith('.yaml'))
    await sandbox.run(
      createBackend(sandbox.host()),
      ...shortened(['--scenario', file, '--seed', '1', '--trace']),
    );
}

/** Whether a page shows a file of this name and, where required, that file is a system. */
function hasFile(page: string, name: string, isSystem: boolean): boolean {
  if (!page.includes(`<!-- file: ${name} -->`)) return false;
  return !isSystem || /(?:defineSystem|controllerCluster)\(/.test(block(name, page));
}

/** Placeholders for a name that the reader chooses. */
const PLACEHOLDERS: Readonly<Record<string, string>> = {
  'replay FILE': 'replay reports/out/calm-1/trace.jsonl',
  'show FILE': 'show reports/out/calm-1/trace.jsonl',
  '--scenario FILE': '--scenario ./scenarios/calm.yaml',
  '--scenario NAME': '--scenario calm',
};

describe('the README and the manual', () => {
  it('link to pages and headings that exist', () => {
    expect([...PAGES].flatMap(([path, page]) => brokenLinks(path, page))).toEqual([]);
  });

  it('name files and folders that exist', () => {
    const paths = [...PAGES.values()].flatMap((page) =>
      [
        ...page.matchAll(
          /`((?:core|sim|scenarios|reports|programs|live|runner|experiments|extensions|check|exports|cli|gates|dev|docs|examples|\.ci)\/[\w./-]*)`/g,
        ),
      ].map(([, path = '']) => path),
    );
    const missing = paths.filter((path) => !existsSync(join(ROOT, path)));
    // Lockstep creates these two in the reader's project.
    expect(missing.filter((path) => !/^(?:reports\/out|experiments\/$)/.test(path))).toEqual([]);
  });

  it('list every exit code', () => {
    const rows = [...(manual.get('docs/results.md') ?? '').matchAll(/^\| `(\d+)` /gm)];
    expect(new Set(rows.map(([, code]) => Number(code)))).toEqual(new Set(Object.values(EXIT)));
  });

  const commands = new Map(
    [...PAGES.values()].flatMap((page) => commandsOf(page).lockstep.map((command) => [command, page])),
  );

  it.each([...commands])('show a command that runs: %s', async (command, page) => {
    const argv = command.replace(/\S+ (?:FILE|NAME)\b/, (words) => PLACEHOLDERS[words] ?? words).split(/\s+/);
    expect(() => readArguments(argv, { version: '0', colours: false })).not.toThrow();
    if (argv.some((word) => PARSED_ONLY.has(word)) || argv.includes('--queue')) return;
    // Only the launcher loads the bundle in which the cluster has probes. runner/coverage tests that.
    if (argv.includes('--coverage') && !argv.includes('--system')) return;
    // An upgrade of the cluster needs the checkout's history. runner/built-in tests that.
    if (argv.includes('--upgrade-from') && !argv.includes('--system')) return;
    const sandbox = new Sandbox();
    // The launcher applies the bug. This test only checks that a bug of that name exists.
    const mutant = argv[argv.indexOf('--mutant') + 1] ?? '';
    if (argv.includes('--mutant')) {
      expect(existsSync(join(ROOT, `scenarios/mutants/${mutant}.json`))).toBe(true);
      sandbox.mutant = mutant;
    }
    await provide(sandbox, argv, page);
    const code = await sandbox.run(createBackend(sandbox.host()), ...shortened(argv));
    // A short run can be vacuous. Some pages also deliberately show a non-linearizable history or a server
    // with a bug.
    const isExample =
      ['check-history', 'explore'].includes(argv[0] ?? '') ||
      argv.includes('./system.ts') ||
      page.includes(`${command}   # exit code 1`);
    expect(isExample ? [0, 1, 4] : [0, 4], sandbox.stderr).toContain(code);
    sandbox.remove();
  });

  it('have an ordinary server whose bug is found', async () => {
    const sandbox = new Sandbox();
    for (const file of ['server.ts', 'system.ts']) writeFileSync(join(sandbox.directory, file), block(file));
    const argv = ['--system', './system.ts', '--seed', '1', '--no-shrink'];
    expect(await sandbox.run(createBackend(sandbox.host()), ...argv)).toBe(1);
    expect(sandbox.stdout).toContain('VIOLATED  no-ticket-is-given-twice');
    sandbox.remove();
  });

  it('show what is wrong with a history', async () => {
    const sandbox = new Sandbox();
    writeFileSync(join(sandbox.directory, 'history.jsonl'), block('history.jsonl'));
    const bench = createBackend(sandbox.host());
    expect(await sandbox.run(bench, 'check-history', 'history.jsonl', '--model', 'register')).toBe(1);
    const shown = transcript('check-history');
    expect(timeless(sandbox.stdout).slice(0, shown.length)).toEqual(shown);
    sandbox.remove();
  });
});
