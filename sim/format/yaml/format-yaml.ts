import { Document, isCollection, isMap, isPair, isSeq } from 'yaml';
import type { Plain } from './schema.ts';

/** Formats plain data as YAML in the style of a handwritten scenario file. */
export function formatYaml(plain: Plain): string {
  const document = new Document(plain, { aliasDuplicateObjects: false });
  if (isMap(document.contents)) for (const { value } of document.contents.items) applyFlowStyle(value);
  return document.toString({ lineWidth: 110 });
}

/**
 * Applies flow style to the collections that people write on one line, such as a fault, a request or the
 * network settings.
 */
function applyFlowStyle(node: unknown): void {
  if (!isCollection(node)) return;
  const inside: readonly unknown[] = node.items.map((item: unknown) => (isPair(item) ? item.value : item));
  if (!inside.some(isCollection)) {
    node.flow = true;
    return;
  }
  for (const item of inside) {
    if (isSeq(node) && isCollection(item)) item.flow = true;
    else applyFlowStyle(item);
  }
}
