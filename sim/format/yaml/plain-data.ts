import { isAlias, isMap, isNode, isScalar, isSeq } from 'yaml';
import { linesOf, loadYaml, parseYaml, positionAt } from './load-yaml.ts';
import type { TextPosition } from './load-yaml.ts';

/** The parsed value of a document, or its first syntax error with the position. */
export type PlainData = { readonly value: unknown } | ({ readonly mistake: string } & TextPosition);

/** Parses a third-party YAML or JSON document, without limits on size or depth. */
export function readPlainData(text: string): PlainData {
  try {
    // Try JSON first, because its parser is much faster.
    return { value: JSON.parse(text) as unknown };
  } catch {
    // JSON is a subset of YAML, and the YAML parser reports the position of an error.
  }
  const loaded = loadYaml(text, 'document');
  if ('value' in loaded) return { value: loaded.value };
  const [{ message, line, column }] = loaded.mistakes;
  return { mistake: message, line, column };
}

/**
 * Returns the position of the key or list item at `path`. If the path does not exist, returns the position of
 * its longest existing prefix.
 */
export function positionOfPath(text: string, path: readonly string[]): TextPosition {
  const document = parseYaml(text);
  let node: unknown = document.contents;
  let offset = 0;
  for (const step of path) {
    if (isAlias(node)) node = node.resolve(document);
    const pair = isMap(node)
      ? node.items.find(({ key }) => isScalar(key) && String(key.value) === step)
      : undefined;
    node = isSeq(node) ? node.items[Number(step)] : pair?.value;
    const anchorNode = pair?.key ?? node;
    if (isNode(anchorNode)) offset = anchorNode.range?.[0] ?? offset;
  }
  return positionAt(linesOf(text), offset);
}
