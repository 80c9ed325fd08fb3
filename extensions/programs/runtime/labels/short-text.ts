import { withRunTimes } from '../../../../sim/format/text/run-times.ts';

/** Max length of a text in a report. */
export const MAX_TEXT_LENGTH = 80;

/** The maximum length of a string in shortened JSON. `MAX_ITEMS` is the maximum length of an array. */
const MAX_STRING_LENGTH = 24;
const MAX_ITEMS = 3;

/** Initial depth of shortened JSON; levels are dropped one by one until the text fits. */
const MAX_DEPTH = 6;

/** Collapses a text to one line, and truncates it. */
export function shorten(text: string): string {
  const line = withRunTimes(text).replace(/\s+/g, ' ');
  return line.length > MAX_TEXT_LENGTH ? `${line.slice(0, MAX_TEXT_LENGTH)}…` : line;
}

/**
 * Shortens a text like {@link shorten}. In long JSON, nested values are cut first, so that all top-level
 * fields stay visible.
 */
export function shortenContent(text: string): string {
  if (text.length <= MAX_TEXT_LENGTH || !/^\s*[[{]/.test(text)) return shorten(text);
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    // A partial message, or not JSON.
    return shorten(text);
  }
  for (let depth = MAX_DEPTH; depth > 1; depth -= 1) {
    const outline = JSON.stringify(truncateDepth(value, depth)).replaceAll('"…"', '…');
    if (outline.length <= MAX_TEXT_LENGTH) return outline;
  }
  return shorten(JSON.stringify(value, (_key, each: unknown) => shortenValue(each)));
}

/** The value, truncated to `depth` levels. */
function truncateDepth(value: unknown, depth: number): unknown {
  if (typeof value !== 'object' || value === null) return shortenValue(value);
  if (depth === 0) return '…';
  if (Array.isArray(value)) return (value as unknown[]).map((item) => truncateDepth(item, depth - 1));
  return Object.fromEntries(
    Object.entries(value).map(([name, item]) => [name, truncateDepth(item, depth - 1)]),
  );
}

function shortenValue(value: unknown): unknown {
  if (typeof value === 'string' && value.length > MAX_STRING_LENGTH)
    return `${value.slice(0, MAX_STRING_LENGTH)}…`;
  if (!Array.isArray(value) || value.length <= MAX_ITEMS) return value;
  return [...(value as unknown[]).slice(0, MAX_ITEMS), `… ${value.length - MAX_ITEMS} more`];
}
