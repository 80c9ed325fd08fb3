import { isAlias, isMap, isNode, isScalar, isSeq } from 'yaml';
import type { Node, Pair, YAMLMap } from 'yaml';

/**
 * A callback that reports a problem at a YAML node, with descriptions of the actual and the expected value.
 */
export type Report = (node: Node, found: string, expected: string) => void;

/** The maximum number of values after expansion. Nested aliases could otherwise expand to billions. */
const MAX_VALUES = 100_000;

/**
 * Replaces each alias with its anchor's value, and each merge key (`<<`) with the keys of its value. A value
 * with several aliases remains one object, so errors are reported at its anchor.
 */
export function resolveAliases(root: Node, report: Report): void {
  new AliasResolver(report).resolve(root);
}

class AliasResolver {
  private readonly report: Report;
  private readonly anchors = new Map<string, Node>();
  /** The nodes that are completely resolved, each with the number of values that it contains. */
  private readonly sizes = new Map<Node, number>();

  constructor(report: Report) {
    this.report = report;
  }

  /** Resolves the aliases within a node, and returns the number of values that it contains. */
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

  /**
   * Applies a mapping's merge keys. Its own keys take precedence, and earlier merges take precedence over
   * later ones.
   */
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
