import { Scalar, isMap, isScalar, isSeq } from 'yaml';
import type { Node } from 'yaml';
import { loadYaml, parseAllYaml } from '../../sim/format/yaml/load-yaml.ts';
import type { FileDiagnostic } from '../../sim/index.ts';
import { valueIn } from './key-in.ts';

/** A controller's file within a manifest, at the same lines, or the reason why there is no single one. */
export type Embedded = { readonly text: string } | { readonly mistakes: readonly FileDiagnostic[] };

/**
 * Returns the controller's file from the ConfigMaps of a Kubernetes manifest, or null if the text is no manifest. An
 * unrendered template is none, because it is no valid YAML or has no such file.
 */
export function fileInManifest(text: string): Embedded | null {
  if (!/\bapiVersion\b/.test(text)) return null;
  const objects = parseAllYaml(text).flatMap(objectsIn);
  if (objects.length === 0) return null;
  const [file, other] = objects.flatMap(valuesOfConfigMap).filter(isControllerFile);
  const lineOf = ({ range }: Scalar): number => text.slice(0, range?.[0]).split('\n').length;
  if (file === undefined) {
    const message =
      "this is a Kubernetes manifest, and none of its ConfigMaps has a controller's file, with v and ctrl";
    return { mistakes: [{ message, line: 1, column: 1 }] };
  }
  if (other !== undefined) {
    const message = `this manifest has a second controller's file, after that in line ${lineOf(file)}: pass one at a time`;
    return { mistakes: [{ message, line: lineOf(other), column: 1 }] };
  }
  const before = '\n'.repeat(lineOf(file) - 1);
  if (file.type !== Scalar.BLOCK_LITERAL) return { text: before + String(file.value) };
  // A document may be indented as a whole, so the lines below the block's header keep their columns too.
  return { text: before + text.slice(file.range?.[0], file.range?.[1]).replace(/^.*/, '') };
}

/** Returns the Kubernetes objects of a document. `kubectl get` wraps several in a list. */
function objectsIn(root: Node | null): readonly Node[] {
  if (root === null || valueIn(root, 'apiVersion') === undefined || valueIn(root, 'kind') === undefined)
    return [];
  const items = valueIn(root, 'items');
  return isSeq(items) ? items.items.filter(isMap) : [root];
}

function valuesOfConfigMap(object: Node): readonly Scalar[] {
  const [kind, data] = [valueIn(object, 'kind'), valueIn(object, 'data')];
  if (!isScalar(kind) || kind.value !== 'ConfigMap' || !isMap(data)) return [];
  return data.items.map(({ value }) => value).filter(isScalar);
}

/** A file with a syntax error counts if it has the two keys, so that the error is reported. */
function isControllerFile({ value }: Scalar): boolean {
  if (typeof value !== 'string') return false;
  const loaded = loadYaml(value, 'configuration', { allowsDuplicates: true });
  const has = (key: string): boolean =>
    'document' in loaded
      ? isMap(loaded.document.contents) && loaded.document.has(key)
      : value.split('\n').some((line) => line.startsWith(`${key}:`));
  return has('v') && has('ctrl');
}
