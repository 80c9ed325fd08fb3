import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { IN_CHECKOUT } from '../../../reports/command-name.ts';

/** The absolute path of the repository's root folder. */
export const ROOT = fileURLToPath(new URL('../../../', import.meta.url));

/** The text of README.md. */
export const readme = readFileSync(join(ROOT, 'README.md'), 'utf8');

/** The text of each manual page and of CONTRIBUTING.md, by path. */
export const manual: ReadonlyMap<string, string> = new Map(
  [
    ...readdirSync(join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' }).map(
      (file) => `docs/${file.replaceAll('\\', '/')}`,
    ),
    'CONTRIBUTING.md',
  ]
    .filter((path) => path.endsWith('.md'))
    .map((path) => [path, readFileSync(join(ROOT, path), 'utf8')]),
);

/** The README and all manual pages, concatenated. */
export const pages = [readme, ...manual.values()].join('\n');

/**
 * Returns the code block that follows the marker `<!-- file: NAME -->`, in one page or, by default, in all
 * pages.
 */
export function block(file: string, page = pages): string {
  const match = new RegExp(`<!-- file: ${file.replaceAll('.', '\\.')} -->\n\n\`\`\`\\w+\n([^]*?)\`\`\``).exec(
    page,
  );
  if (match?.[1] === undefined) throw new Error(`no page has a block for ${file}`);
  return match[1];
}

/** Returns the anchors that GitHub generates for a page's headings. */
export function anchorsOf(page: string): readonly string[] {
  const prose = page.replace(/^```[^]*?^```/gm, '');
  return [...prose.matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) => {
    return heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-');
  });
}

/** Returns the text of a file in `examples/`. */
export function example(file: string): string {
  return readFileSync(join(ROOT, 'examples', file), 'utf8');
}

/** Returns the lines of a named command transcript in the manual, without elapsed times. */
export function transcript(name: string): string[] {
  const match = new RegExp(`<!-- transcript: ${name} -->\n\n\`\`\`text\n([^]*?)\n\`\`\``).exec(pages);
  if (match?.[1] === undefined) throw new Error(`no page has a transcript of ${name}`);
  return timeless(match[1]);
}

/**
 * Returns a report's lines without elapsed times, and with the checkout's command replaced by `npx lockstep`.
 */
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

/** The folders of the centre and of the extensions. Each is a project of the compiler. */
export const SOURCE_FOLDERS = [
  ...readdirSync(ROOT),
  ...readdirSync(join(ROOT, 'extensions')).map((name) => `extensions/${name}`),
].filter(
  (name) => !name.startsWith('.') && name !== 'examples' && existsSync(join(ROOT, name, 'tsconfig.json')),
);
