import { isAlias, isMap, isNode, isScalar, isSeq } from 'yaml';
import type { Node, Pair, YAMLMap } from 'yaml';

/** Reports a node with what was found there and what may stand there. */
export type Report = (node: Node, found: string, expected: string) => void;

/** More values than any such file has: aliases of aliases could stand for billions. */
const MAX_VALUES = 100_000;

/**
 * Puts the value of its anchor in the place of each alias, and the keys of its value in the place of each merge key (`<<`). A
 * value with several aliases stays one object, so its positions are those of its anchor.
 */
export function resolveAliases(root: Node, report: Report): void {
  new AliasResolver(report).resolve(root);
}

class AliasResolver {
  private readonly report: Report;
  private readonly anchors = new Map<string, Node>();
  /** The values whose end has been reached, with the number of values within them. */
  private readonly sizes = new Map<Node, number>();

  constructor(report: Report) {
    this.report = report;
  }

  /** Resolves what is below the node. Returns how many values there are. */
  resolve(node: Node): number {
    if (!isAlias(node) && node.anchor !== undefined) this.anchors.set(node.anchor, node);
    let size = 1;
    if (isSeq(node)) {
      node.items = node.items.map((item) => {
        const value = this.valueOf(item);
        size += this.sizeOf(value);
        return value;
      });
    } else if (isMap(node)) {
      for (const pair of node.items) {
        pair.key = this.valueOf(pair.key);
        pair.value = this.valueOf(pair.value);
        size += this.sizeOf(pair.key) + this.sizeOf(pair.value);
      }
      this.merge(node);
    }
    if (size > MAX_VALUES) {
      this.report(node, 'aliases of aliases', `at most ${MAX_VALUES} values`);
      size = 0;
    }
    this.sizes.set(node, size);
    return size;
  }

  private sizeOf(value: unknown): number {
    return isNode(value) ? (this.sizes.get(value) ?? 0) : 0;
  }

  private valueOf(value: unknown): unknown {
    if (!isNode(value)) return value;
    if (!isAlias(value)) {
      this.resolve(value);
      return value;
    }
    const anchored = this.anchors.get(value.source);
    if (anchored !== undefined && this.sizes.has(anchored)) return anchored;
    const expected =
      anchored === undefined ? `an anchor &${value.source} before it` : 'it outside of its own value';
    this.report(value, `the alias *${value.source}`, expected);
    return null;
  }

  /** The keys that a mapping has itself stay as they are, and earlier merges win over later ones. */
  private merge(map: YAMLMap): void {
    const merges = map.items.filter(isMerge);
    if (merges.length === 0) return;
    const own = map.items.filter((pair) => !isMerge(pair));
    const names = new Set(own.map(nameOf));
    for (const { key, value } of merges) {
      for (const source of isSeq(value) ? value.items : [value]) {
        if (!isMap(source)) {
          this.report(key as Node, 'a merge of something else', 'a mapping after <<, or a list of mappings');
          continue;
        }
        for (const pair of source.items) {
          if (names.has(nameOf(pair))) continue;
          names.add(nameOf(pair));
          own.push(pair);
        }
      }
    }
    map.items = own;
  }
}

function isMerge({ key }: Pair): boolean {
  return isScalar(key) && key.value === '<<' && key.type === 'PLAIN';
}

function nameOf({ key }: Pair): unknown {
  return isScalar(key) ? String(key.value) : key;
}
