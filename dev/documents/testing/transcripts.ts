import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { ROOT, timeless } from './readme.ts';

/**
 * Checks that a page's transcripts, given by their names, show these outputs, apart from elapsed times.
 * `npm run renew` rewrites those that differ. `inText` adapts the rest of the page to the outputs.
 *
 * Call it once for each page, because it compares and rewrites the whole file.
 */
export async function expectTranscripts(
  page: string,
  outputs: Readonly<Record<string, string>>,
  inText = (text: string) => text,
): Promise<void> {
  let text = readFileSync(join(ROOT, page), 'utf8');
  for (const [name, output] of Object.entries(outputs)) {
    const block = new RegExp(
      `(?<=<!-- transcript: ${RegExp.escape(name)} -->\n\n\`\`\`text\n)[^]*?(?=\n\`\`\`)`,
    );
    expect(text).toMatch(block);
    text = text.replace(block, (shown) =>
      timeless(shown).join('\n') === timeless(output).join('\n') ? shown : output.trimEnd(),
    );
  }
  await expect(inText(text)).toMatchFileSnapshot(join(ROOT, page));
}

/** Returns the parts of an output that these patterns match, with an ellipsis for the lines between them. */
export function excerpts(output: string, ...patterns: readonly RegExp[]): string {
  for (const pattern of patterns) expect(output).toMatch(pattern);
  return patterns.map((pattern) => pattern.exec(output)?.[0]).join('\n  …\n');
}
