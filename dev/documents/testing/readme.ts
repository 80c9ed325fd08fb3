import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { IN_CHECKOUT } from '../../../reports/command-name.ts';

/** The top folder. */
export const ROOT = fileURLToPath(new URL('../../../', import.meta.url));

/** The README as it is. */
export const readme = readFileSync(join(ROOT, 'README.md'), 'utf8');

/**
 * The pages of the manual by their path, with the guide for contributors. The page about tests comes first, because another one
 * also has a file `ring.ts`.
 */
export const manual: ReadonlyMap<string, string> = new Map(
  ['docs/testing.md', ...readdirSync(join(ROOT, 'docs')).map((file) => `docs/${file}`), 'CONTRIBUTING.md']
    .filter((path) => path.endsWith('.md'))
    .map((path) => [path, readFileSync(join(ROOT, path), 'utf8')]),
);

/** The README and all pages in one. */
export const pages = [readme, ...manual.values()].join('\n');

/** The block of code below the name of its file, in the README, the manual, or the text of one page. */
export function block(file: string, page = pages): string {
  const match = new RegExp(`<!-- file: ${file.replaceAll('.', '\\.')} -->\n\n\`\`\`\\w+\n([^]*?)\`\`\``).exec(
    page,
  );
  if (match?.[1] === undefined) throw new Error(`no page has a block for ${file}`);
  return match[1];
}

/** What a page shows of the output of a command, without the time that it took. */
export function transcript(name: string): string[] {
  const match = new RegExp(`<!-- transcript: ${name} -->\n\n\`\`\`text\n([^]*?)\n\`\`\``).exec(pages);
  if (match?.[1] === undefined) throw new Error(`no page has a transcript of ${name}`);
  return timeless(match[1]);
}

/** The lines of a report without the time that it took, and with the commands as an installed package has them. */
export function timeless(text: string): string[] {
  return text
    .trim()
    .split('\n')
    .map((line) =>
      line
        .replace(/([\d,]+ events) in .* (hash)/, '$1, $2')
        .replace(/( [\d,]+ runs) in .*/, '$1')
        .replace(IN_CHECKOUT, 'npx lockstep'),
    );
}
