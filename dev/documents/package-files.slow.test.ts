import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, it } from 'vitest';
import { workflowFile } from '../../cli/commands/init/starter-files.ts';
import { packageManagerOf } from '../../reports/package-manager.ts';

const { files: patterns } = JSON.parse(readFileSync('package.json', 'utf8')) as { files: string[] };

/** Whether a pattern of `files` names this file, or a folder above it. */
function matches(pattern: string, path: string): boolean {
  const source = pattern
    .replaceAll('.', '\\.')
    .replace(/\*\*\/|\*/g, (wildcard) => (wildcard === '*' ? '[^/]*' : '(?:.*/)?'));
  return new RegExp(`^${source}(?:/|$)`).test(path);
}

const tracked = execFileSync('git', ['ls-files'], { encoding: 'utf8' }).trim().split('\n');
const packed = tracked.filter((path) => {
  const last = ['README.md', 'LICENSE', ...patterns].findLast((each) =>
    matches(each.replace(/^!/, ''), path),
  );
  return last !== undefined && !last.startsWith('!');
});

it('the package has every file that its pages link to', () => {
  const links = packed
    .filter((page) => page.endsWith('.md'))
    .flatMap((page) =>
      [...readFileSync(page, 'utf8').matchAll(/\]\(([^\s)#:]+)(?:#[^)]*)?\)/g)].map(([, link = '']) => ({
        page,
        target: posix.join(posix.dirname(page), link).replace(/\/$/, ''),
      })),
    );
  const isPacked = (target: string): boolean =>
    packed.some((path) => path === target || path.startsWith(`${target}/`));
  expect(links.length).toBeGreaterThan(100);
  expect(
    links.filter(({ target }) => !isPacked(target)),
    'add these to `files` in package.json',
  ).toEqual([]);
});

it('no CI file lets npx download a package named lockstep', () => {
  const examples = packed.filter((path) => path.startsWith('docs/examples/'));
  const texts = [
    ...examples.map((path) => readFileSync(path, 'utf8')),
    workflowFile(packageManagerOf('.')).text,
  ];
  const calls = texts.flatMap((text) => text.match(/npx (?:-\S+ )*lockstep/g) ?? []);
  expect(new Set(calls)).toEqual(new Set(['npx --no-install lockstep']));
});
