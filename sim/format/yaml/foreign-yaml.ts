import type { Document } from 'yaml';
import { parseYaml, tokensOf } from './load-yaml.ts';

/** The max number of lines that are joined. Each takes another pass over the text. */
const MAX_JOINED_LINES = 200;

const OPTIONS = { allowsDuplicates: true, keepsMergeKeys: true };

/**
 * Parses another program's file. Parsers of YAML 1.1 ignore the indentation between brackets and braces, so a line with
 * too little is joined to the one before it. The returned text has the same offsets as the original.
 */
export function parseForeign(original: string): { readonly text: string; readonly document: Document } {
  const first = { text: original, document: parseYaml(original, OPTIONS) };
  if (first.document.errors.length === 0) return first;
  let text = original;
  for (let joined = 0; joined < MAX_JOINED_LINES; joined += 1) {
    const tokens = tokensOf(text);
    const at = tokens.findIndex(({ type }) => type === 'flow-error-end');
    const end = tokens[at]?.offset;
    const last = tokens
      .slice(0, at)
      .findLast(({ type }) => !['space', 'newline', 'comment'].includes(type ?? ''));
    if (end === undefined || last === undefined) break;
    // A line break within a value, or between a key and its colon, has a meaning.
    const isBetweenItems = /^[,:[{]$/.test(last.source) || /^\s*[,\]}]/.test(text.slice(end));
    if (!isBetweenItems || /^(?:---|\.\.\.)\s/.test(text.slice(end))) break;
    const start = last.offset + last.source.length;
    text = text.slice(0, start) + ' '.repeat(end - start) + text.slice(end);
  }
  const document = parseYaml(text, OPTIONS);
  // The errors of the original name a bracket that is never closed.
  return document.errors.length === 0 ? { text, document } : first;
}
