import { isMap, isScalar } from 'yaml';
import type { YAMLMap, Pair, Scalar } from 'yaml';
import type { YamlLocation } from '../../../sim/format/yaml/yaml-location.ts';
import { childrenOf } from './key-in.ts';

/**
 * Removes all but the last occurrence of each duplicate key, as Go's yaml.v2 does, and records a warning for
 * each removed one.
 */
export function keepLastKeys(node: unknown, location: YamlLocation): void {
  if (isMap(node)) dropEarlier(node, location);
  for (const [part, at] of childrenOf(node, location)) keepLastKeys(part, at);
}

function dropEarlier(node: YAMLMap, location: YamlLocation): void {
  const last = new Map<string, { readonly key: Scalar; readonly pair: Pair }>();
  for (const pair of [...node.items]) {
    const { key } = pair;
    if (!isScalar(key)) continue;
    const name = String(key.value);
    const earlier = last.get(name);
    if (earlier !== undefined) {
      node.items.splice(node.items.indexOf(earlier.pair), 1);
      const { line } = location.source.lines.linePos(key.range?.[0] ?? 0);
      location.ignore(
        earlier.key,
        `the key ${name} is ignored: it appears again on line ${line}, and the last one counts`,
      );
    }
    last.set(name, { key, pair });
  }
}
