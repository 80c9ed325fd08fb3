import { LineCounter, isAlias, isMap, isNode, isScalar, isSeq, parseDocument, visit } from 'yaml';
import type { Document } from 'yaml';

/** A place in a text. Both count from 1. */
export interface TextPlace {
  readonly line: number;
  readonly column: number;
}

/** What a text holds, or its first mistake. */
export type PlainData = { readonly value: unknown } | ({ readonly mistake: string } & TextPlace);

/** Reads a document that others have written, as YAML or JSON, of any size and depth. */
export function readPlainData(text: string): PlainData {
  try {
    // It is far quicker.
    return { value: JSON.parse(text) as unknown };
  } catch {
    // JSON is YAML, too, whose reader knows the place.
  }
  const { document, placeAt } = parsed(text);
  const [error] = document.errors;
  if (error !== undefined) {
    const mistake = error.code === 'MULTIPLE_DOCS' ? 'a second document starts here' : error.message;
    return { mistake, ...placeAt(error.pos[0]) };
  }
  const wrong: PlainData[] = [];
  visit(document, {
    Alias(_key, alias, path) {
      const target = alias.resolve(document);
      if (target !== undefined && !path.includes(target)) return;
      const mistake = `*${alias.source} ${target === undefined ? 'has no anchor before it' : 'is a part of its own value'}`;
      wrong.push({ mistake, ...placeAt(alias.range?.[0] ?? 0) });
    },
  });
  try {
    return wrong[0] ?? { value: document.toJS({ maxAliasCount: 100_000 }) as unknown };
  } catch (thrown) {
    return { mistake: (thrown as Error).message, line: 1, column: 1 };
  }
}

/** Where the key or the item stands that a path leads to; if there is none, the last one on the way. */
export function placeOfPath(text: string, path: readonly string[]): TextPlace {
  const { document, placeAt } = parsed(text);
  let node: unknown = document.contents;
  let offset = 0;
  for (const step of path) {
    if (isAlias(node)) node = node.resolve(document);
    const pair = isMap(node)
      ? node.items.find(({ key }) => isScalar(key) && String(key.value) === step)
      : undefined;
    node = isSeq(node) ? node.items[Number(step)] : pair?.value;
    const shown = pair?.key ?? node;
    if (isNode(shown)) offset = shown.range?.[0] ?? offset;
  }
  return placeAt(offset);
}

function parsed(text: string): { document: Document; placeAt: (offset: number) => TextPlace } {
  const lineCounter = new LineCounter();
  const document = parseDocument(text, { prettyErrors: false, merge: true, logLevel: 'error', lineCounter });
  const placeAt = (offset: number): TextPlace => {
    const { line, col } = lineCounter.linePos(offset);
    return { line, column: col };
  };
  return { document, placeAt };
}
