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
  Array.from(
    text.matchAll(/^\/\*\*((?:(?!\*\/)[^])*)\*\/\nexport const (\w+) = defineExcuse\(/gm),
    ([, comment = '', name = '']) => ({ name, path, comment: comment.replace(/\s*\n \*?/g, ' ').trim() }),
  ),
);
const testOf = (name: string): string | undefined =>
  tests.find(({ text }) => new RegExp(`^testExcuse\\(\\s*${name},`, 'm').test(text))?.path;

it.each(declared)('$name has a test in the gate with a real bug beside its cause', ({ name }) => {
  expect(testOf(name), `call testExcuse(${name}, …) at the top level of a test file`).toBeDefined();
});

it('each excuse is an exported constant with a doc comment and a name of its own', () => {
  const calls = sources.flatMap(({ text }) => text.match(/\bdefineExcuse\(/g) ?? []);
  expect(new Set(declared.map(({ name }) => name)).size).toBe(calls.length);
});

it("Lockstep's own monitors excuse nothing without a declared excuse", () => {
  const unnamed = /\bisDefined: true|\.undecided(?:\?\.)?\(|^\s*excuses(?:\(|: \()/m;
  expect(sources.filter(({ text }) => unnamed.test(text)).map(({ path }) => path)).toEqual([]);
});

it('the reference lists each excuse with its doc comment; `-u` updates the page', async () => {
  const rows = { exempt: [] as string[], undecided: [] as string[] };
  for (const { name, path, comment } of declared) {
    const excuse = ((await import(`../../${path}`)) as Record<string, Excuse>)[name];
    const remedy = excuse.effect === 'undecided' ? ` ${excuse.remedy} |` : '';
    rows[excuse.effect].push(`| ${excuse.cause} | ${comment} |${remedy}`);
  }
  const text = `<!-- Generated from the source; do not edit. To renew: npx vitest run dev/excuses --update -->

# Exempt and undecided checks

\`\`\`text
  ✓ no-server-errors    18 checks; 323 exempt after a fault
\`\`\`

This page explains each cause for which a summary calls a check [exempt or undecided](../results.md#the-mark-of-a-property).

## Exempt

The property promises nothing in these situations, so the result can be \`PASSED\`. For the built-in cluster, [its guide](../cluster/exemptions.md#exemptions) says what is required instead.

| exempt | why |
| - | - |
${rows.exempt.sort().join('\n')}

## Undecided

Lockstep cannot tell whether the property has held, so the result is \`INCOMPLETE\`.

| undecided | why | what to do |
| - | - | - |
${rows.undecided.sort().join('\n')}
`;
  const page = join(ROOT, 'docs/reference/exemptions.md');
  await expect(await formatted(page, text)).toMatchFileSnapshot(page);
});
