import { LineCounter, isAlias, isMap, isNode, isScalar, isSeq, parseDocument, visit } from 'yaml';
import type { Document } from 'yaml';
import { syntaxMistakeOf } from './yaml-source.ts';

/** A position in a text. Lines and columns count from 1. */
export interface TextPosition {
  readonly line: number;
  readonly column: number;
}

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
  const { document, positionAt } = parseWithPositions(text);
  const [error] = document.errors;
  if (error !== undefined) {
    const { message, ...position } = syntaxMistakeOf(text, error, 'document');
    return { mistake: message, ...position };
  }
  const aliasErrors: PlainData[] = [];
  visit(document, {
    Alias(_key, alias, path) {
      const target = alias.resolve(document);
      if (target !== undefined && !path.includes(target)) return;
      const mistake = `*${alias.source} ${target === undefined ? 'has no anchor before it' : 'is a part of its own value'}`;
      aliasErrors.push({ mistake, ...positionAt(alias.range?.[0] ?? 0) });
    },
  });
  try {
    return aliasErrors[0] ?? { value: document.toJS({ maxAliasCount: 100_000 }) as unknown };
  } catch (thrown) {
    return { mistake: (thrown as Error).message, line: 1, column: 1 };
  }
}

/**
 * Returns the position of the key or list item at `path`. If the path does not exist, returns the position of
 * its longest existing prefix.
 */
export function positionOfPath(text: string, path: readonly string[]): TextPosition {
  const { document, positionAt } = parseWithPositions(text);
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
  return positionAt(offset);
}

function parseWithPositions(text: string): {
  document: Document;
  positionAt: (offset: number) => TextPosition;
} {
  const lineCounter = new LineCounter();
  const document = parseDocument(text, { prettyErrors: false, merge: true, logLevel: 'error', lineCounter });
  const positionAt = (offset: number): TextPosition => {
    const { line, col } = lineCounter.linePos(offset);
    return { line, column: col };
  };
  return { document, positionAt };
}
