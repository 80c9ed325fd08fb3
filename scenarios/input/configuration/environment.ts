import { isMap, isScalar, isSeq } from 'yaml';
import type { LineCounter, Node, Scalar } from 'yaml';
import type { FileDiagnostic, Variables } from '../../../sim/index.ts';
import type { YamlLocation } from '../../../sim/format/yaml/yaml-location.ts';
import { SETTINGS } from '../settings/table.ts';
import { pathOf } from '../settings/values.ts';
import { childrenOf, pathInFile, valueIn } from './key-in.ts';

/**
 * Matches a variable as Go's `os.ExpandEnv` does: `$NAME`, `${NAME}`, or a single special character. `${}`
 * and a lone `${` are dropped.
 */
const VARIABLE = /\$(?:\{([^}]*)\}|(\{)|([*#$@!?\-0-9]|\w+))/g;

/** OpenZiti sets all these variables to the first one that has a value, or to `/tmp` if none has. */
const TEMPORARY = ['TEMP', 'TMP', 'TMPDIR'];

/**
 * Expands environment variables in the values of a file, but not in its keys, as OpenZiti does. An unset
 * variable expands to nothing and gets a warning. Returns the nodes that refer to an unset variable.
 */
export function expandVariables(
  root: unknown,
  environment: Variables,
  top: YamlLocation,
  setByManifest: readonly string[] = [],
): ReadonlySet<unknown> {
  const seen = new Set<unknown>();
  const incomplete = new Set<unknown>();
  const expand = (node: unknown, location: YamlLocation): void => {
    // An anchor's node is shared with its aliases, and must be expanded only once.
    if (seen.has(node)) return;
    seen.add(node);
    if (isScalar(node) && typeof node.value === 'string') {
      if (!expandText(node as Scalar<string>, environment, location, setByManifest)) incomplete.add(node);
    }
    for (const [part, at] of childrenOf(node, location)) expand(part, at);
  };
  expand(root, top);
  return incomplete;
}

/** Expands the variables of one string, and returns whether all of them are set. */
function expandText(
  node: Scalar<string>,
  environment: Variables,
  location: YamlLocation,
  setByManifest: readonly string[],
): boolean {
  const unset = new Set<string>();
  node.value = node.value.replace(VARIABLE, (_, braced?: string, lone?: string, bare?: string) => {
    const name = braced ?? bare ?? '';
    if (name === '' || lone !== undefined) return '';
    const value = valueOf(name, environment);
    if (value === undefined) unset.add(name);
    return value ?? '';
  });
  for (const name of unset) {
    if (setByManifest.includes(name)) {
      location.ignore(
        node,
        `the manifest sets the environment variable ${name}, so Lockstep neither checks nor uses this value`,
      );
      continue;
    }
    const [, plain] = /^(\w+):?[-=+?]/.exec(name) ?? [];
    const message =
      plain === undefined
        ? `the environment variable ${name} is not set: OpenZiti substitutes an empty string`
        : `OpenZiti substitutes an empty string for \${${name}}: it has no shell-style defaults, only \${${plain}}`;
    location.ignore(node, message);
  }
  return unset.size === 0;
}

function valueOf(name: string, environment: Variables): string | undefined {
  if (!TEMPORARY.includes(name)) return environment[name];
  return (
    TEMPORARY.map((each) => environment[each]).find((value) => value !== undefined && value !== '') ?? '/tmp'
  );
}

/** Returns a finding for each of the controller's settings whose value is among the given nodes. */
export function settingsAmong(
  values: ReadonlySet<unknown>,
  root: Node,
  lines: LineCounter,
): readonly FileDiagnostic[] {
  return [...SETTINGS.map(pathOf), ['controller', 'heartbeat', 'state_sync_interval']]
    .map((path) => pathInFile(root, path))
    .flatMap((path) => {
      const value = valueIn(root, ...path);
      if (!isScalar(value) || !values.has(value)) return [];
      const { line, col: column } = lines.linePos(value.range?.[0] ?? 0);
      const remedy = /\$\{\w+:?[-=+?]/.test(value.source ?? '')
        ? 'write the value itself, or a variable without a default'
        : 'set its variable for this command';
      return {
        line,
        column,
        message: `the value of ${path.join('.')} is unknown, so its default applies: ${remedy}`,
      };
    });
}

/** Removes the given nodes from their mappings and lists, because their values are unknown. */
export function removeNodes(values: ReadonlySet<unknown>, node: unknown): void {
  if (isMap(node)) {
    node.items = node.items.filter(({ value }) => !values.has(value));
    for (const { value } of node.items) removeNodes(values, value);
  } else if (isSeq(node)) {
    node.items = node.items.filter((item) => !values.has(item));
    for (const item of node.items) removeNodes(values, item);
  }
}
