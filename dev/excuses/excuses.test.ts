import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { joinPath } from '../../reports/paths.ts';
import { ROOT, SOURCE_FOLDERS } from '../documents/testing/readme.ts';
import type { Excuse } from '../../sim/index.ts';
import { formatted } from '../lint/testing/format.ts';

/** The files that call `defineExcuse`, `testExcuse` or a hook that takes an excuse without a name. */
const files = [...SOURCE_FOLDERS, 'examples']
  .flatMap((folder) =>
    readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' }).map((file) =>
      joinPath(folder, file),
    ),
  )
  .filter((path) => path.endsWith('.ts') && !/^reports\/out\/|\/node_modules\//.test(path))
  .sort()
  .map((path) => ({ path, text: readFileSync(join(ROOT, path), 'utf8') }))
  .filter(({ text }) => /Excuse\(|isDefined|undecided|excuses/.test(text));
const tests = files.filter(({ path }) => /(?<!\.long)\.test\.ts$/.test(path));
const sources = files.filter(
  ({ path }) => !/\.test\.ts$|\/testing\/|^sim\/checks\/property\/(?:excuse|property)\.ts$/.test(path),
);

const declared = sources.flatMap(({ path, text }) =>
  Array.from(text.matchAll(/^export const (\w+) = defineExcuse\(/gm), ([, name = '']) => ({ name, path })),
);
const testOf = (name: string): string | undefined =>
  tests.find(({ text }) => new RegExp(`^testExcuse\\(\\s*${name},`, 'm').test(text))?.path;

it.each(declared)('$name has a test in the gate with a real bug beside its cause', ({ name }) => {
  expect(testOf(name), `call testExcuse(${name}, …) at the top level of a test file`).toBeDefined();
});

it('each excuse is an exported constant with a name of its own', () => {
  const calls = sources.flatMap(({ text }) => text.match(/\bdefineExcuse\(/g) ?? []);
  expect(new Set(declared.map(({ name }) => name)).size).toBe(calls.length);
});

it("Lockstep's own monitors excuse nothing without a declared excuse", () => {
  const unnamed = /\bisDefined: true|\.undecided(?:\?\.)?\(|^\s*excuses(?:\(|: \()/m;
  expect(sources.filter(({ text }) => unnamed.test(text)).map(({ path }) => path)).toEqual([]);
});

it('the README of this folder lists each excuse; `-u` updates its table', async () => {
  const rows: string[] = [];
  for (const { name, path } of declared) {
    const { effect, cause } = ((await import(`../../${path}`)) as Record<string, Excuse>)[name];
    rows.push(`| ${effect} ${cause} | [${name}](../../${path}) |`);
  }
  const table = ['| a check is | declaration |', '| - | - |', ...rows.sort()];
  const page = join(import.meta.dirname, 'README.md');
  const renewed = readFileSync(page, 'utf8').replace(
    /(?<=^## The excuses\n\n)(?:\|.*\n)*/m,
    () => `${table.join('\n')}\n`,
  );
  await expect(await formatted(page, renewed)).toMatchFileSnapshot(page);
});
