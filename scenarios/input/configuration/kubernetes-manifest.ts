import { Scalar, isAlias, isMap, isScalar, isSeq } from 'yaml';
import type { Node, Pair } from 'yaml';
import { linesOf, parseAllYaml, positionAt } from '../../../sim/format/yaml/load-yaml.ts';
import type { FileDiagnostic } from '../../../sim/index.ts';
import { ownerOf } from './file-owner.ts';
import { itemsOf, valueIn } from './key-in.ts';
import { firstSyntaxError, isTemplate } from './manifest-syntax.ts';

/** A controller's file within a manifest, at the same lines, or the reason why there is no single one. */
export type Embedded = { readonly text: string } | { readonly mistakes: readonly FileDiagnostic[] };

const CONFIG_MAP_FIELDS = ['apiVersion', 'kind', 'metadata', 'data', 'binaryData', 'immutable'];

/** Matches the line by which a manifest with a syntax error is recognized. */
const API_VERSION = /^[ \t{]*"?apiVersion"?:/m;

/**
 * Returns the controller's file from the ConfigMaps of a Kubernetes manifest, or null if the text is no manifest. An
 * unrendered template is none.
 */
export function fileInManifest(text: string): Embedded | null {
  if (!/\bapiVersion\b/.test(text)) return null;
  const roots = parseAllYaml(text);
  const objects = roots.flatMap(objectsIn);
  const isMalformed = roots.length === 0 && API_VERSION.test(text);
  if (objects.length === 0 && !isMalformed) return null;
  const fields = objects.filter(isConfigMap).flatMap(pairsOf);
  const entries = fields.filter(({ key }) => String(key) === 'data').flatMap(({ value }) => pairsOf(value));
  const mistakes = isMalformed ? firstSyntaxError(text) : refusedKeys(text, fields, entries);
  if (mistakes.length > 0) return isTemplate(text) ? null : { mistakes };
  return controllerFileAmong(entries.map(({ value }) => value).filter(isScalar), text);
}

/** Returns the names of the variables that the containers of a manifest set. Empty if the text is no manifest. */
export function variablesInManifest(text: string): readonly string[] {
  if (!/\bapiVersion\b/.test(text)) return [];
  return parseAllYaml(text)
    .flatMap(objectsIn)
    .flatMap((object) =>
      itemsOf(valueIn(valueIn(object, 'spec', 'template') ?? object, 'spec', 'containers')),
    )
    .flatMap((container) => itemsOf(valueIn(container, 'env')))
    .map((variable) => valueIn(variable, 'name'))
    .flatMap((name) => (isScalar(name) ? String(name.value) : []));
}

function controllerFileAmong(values: readonly Scalar[], text: string): Embedded {
  const owners = values.map(({ value }) => ownerOf(String(value)));
  const [file, other] = values.filter((_, at) => owners[at] === 'controller');
  const lineOf = ({ range }: Scalar): number => text.slice(0, range?.[0]).split('\n').length;
  if (file === undefined) {
    const router = values.find((_, at) => owners[at] === 'router');
    const detail =
      router === undefined ? ', with v and ctrl' : `: the file in line ${lineOf(router)} is a router's`;
    const message = `this is a Kubernetes manifest, and none of its ConfigMaps has a controller's file${detail}`;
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

function isConfigMap(object: Node): boolean {
  const kind = valueIn(object, 'kind');
  return isScalar(kind) && kind.value === 'ConfigMap';
}

function pairsOf(node: unknown): readonly Pair[] {
  return isMap(node) ? node.items : [];
}

/** Reports the fields and the `data` entries that no ConfigMap can have. A section that loses its indentation is one. */
function refusedKeys(
  text: string,
  fields: readonly Pair[],
  entries: readonly Pair[],
): readonly FileDiagnostic[] {
  const lines = linesOf(text);
  const report = (key: unknown, cause: string): FileDiagnostic => ({
    message: `${cause}; if it belongs to the file above it, indent it further`,
    ...positionAt(lines, (isScalar(key) ? key.range?.[0] : undefined) ?? 0),
  });
  const isText = (value: unknown): boolean =>
    isScalar(value) ? typeof (value.value ?? '') === 'string' : value === null;
  // An alias repeats a part that is checked at its anchor.
  return [
    ...fields
      .filter(({ key, value }) => !isAlias(value) && !CONFIG_MAP_FIELDS.includes(String(key)))
      .map(({ key }) => report(key, `a ConfigMap has no field \`${String(key)}\``)),
    ...entries
      .filter(({ value }) => !isAlias(value) && !isText(value))
      .map(({ key }) =>
        report(
          key,
          `Kubernetes refuses \`${String(key)}\`, because each value in a ConfigMap's data must be a string`,
        ),
      ),
  ];
}
