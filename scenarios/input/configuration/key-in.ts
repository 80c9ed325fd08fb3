import { isMap, isNode, isScalar, isSeq } from 'yaml';
import type { Node, Scalar } from 'yaml';
import type { YamlLocation } from '../../../sim/format/yaml/yaml-location.ts';

/** Returns a key of a mapping with its value, or undefined if the node is not a mapping or lacks the key. */
export function keyIn(
  node: Node | undefined,
  name: string,
): { readonly key: Scalar; readonly value: Node | undefined } | undefined {
  if (!isMap(node)) return undefined;
  for (const { key, value } of node.items) {
    if (isScalar(key) && key.value === name) return { key, value: isNode(value) ? value : undefined };
  }
  return undefined;
}

/** Returns the value at a path of keys, or undefined if one of them is missing. */
export function valueIn(root: Node | undefined, ...path: readonly string[]): Node | undefined {
  return path.reduce((node, key) => keyIn(node, key)?.value, root);
}

/** Returns the items of a list, or none if the node is no list. */
export function itemsOf(node: Node | undefined): readonly Node[] {
  return isSeq<Node>(node) ? node.items : [];
}

/** Returns the values of a mapping or the items of a list, each with its location. */
export function childrenOf(
  node: unknown,
  location: YamlLocation,
): readonly (readonly [part: unknown, place: YamlLocation])[] {
  if (isSeq(node)) return node.items.map((item, index) => [item, location.item(index)]);
  if (!isMap(node)) return [];
  return node.items.map(({ key, value }) => [value, location.key(isScalar(key) ? String(key.value) : '?')]);
}

/** Returns a path of keys as the file spells it, because the section `raft` may be named `cluster`. */
export function pathInFile(root: Node, path: readonly string[]): readonly string[] {
  return path[0] === 'raft' && keyIn(root, 'cluster') !== undefined ? path.with(0, 'cluster') : path;
}
