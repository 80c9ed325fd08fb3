import { isMap, isScalar, isSeq } from 'yaml';
import type { Scalar } from 'yaml';
import type { Variables } from '../../sim/index.ts';
import type { YamlLocation } from '../../sim/format/yaml/place.ts';
import { partsOf } from './key-in.ts';

/** What Go's `os.ExpandEnv` takes for a variable: `$NAME`, `${NAME}`, or one special sign. It drops `${}` and a lone `${`. */
const VARIABLE = /\$(?:\{([^}]*)\}|(\{)|([*#$@!?\-0-9]|\w+))/g;

/** OpenZiti sets all of these to the first that has a value, and to `/tmp` if none has. */
const TEMPORARY = ['TEMP', 'TMP', 'TMPDIR'];

/**
 * Puts the values of variables into the texts of a file, as OpenZiti does: in values, never in keys. Returns the values that
 * name a variable which is not set: nothing stands for it there, and the place notes it.
 */
export function expandVariables(
  root: unknown,
  environment: Variables,
  top: YamlLocation,
): ReadonlySet<unknown> {
  const seen = new Set<unknown>();
  const incomplete = new Set<unknown>();
  const expand = (node: unknown, place: YamlLocation): void => {
    // The value of an anchor also stands in the place of its aliases.
    if (seen.has(node)) return;
    seen.add(node);
    if (isScalar(node) && typeof node.value === 'string') {
      if (!expandText(node as Scalar<string>, environment, place)) incomplete.add(node);
    }
    for (const [part, at] of partsOf(node, place)) expand(part, at);
  };
  expand(root, top);
  return incomplete;
}

/** Returns whether every variable of the text is set. */
function expandText(node: Scalar<string>, environment: Variables, place: YamlLocation): boolean {
  const unset = new Set<string>();
  node.value = node.value.replace(VARIABLE, (_, braced?: string, lone?: string, bare?: string) => {
    const name = braced ?? bare ?? '';
    if (name === '' || lone !== undefined) return '';
    const value = valueOf(name, environment);
    if (value === undefined) unset.add(name);
    return value ?? '';
  });
  for (const name of unset) {
    const [, plain] = /^(\w+):?[-=+?]/.exec(name) ?? [];
    const message =
      plain === undefined
        ? `the environment variable ${name} is not set: OpenZiti substitutes an empty string`
        : `OpenZiti substitutes an empty string for \${${name}}: it has no shell-style defaults, only \${${plain}}`;
    place.ignore(node, message);
  }
  return unset.size === 0;
}

function valueOf(name: string, environment: Variables): string | undefined {
  if (!TEMPORARY.includes(name)) return environment[name];
  return (
    TEMPORARY.map((each) => environment[each]).find((value) => value !== undefined && value !== '') ?? '/tmp'
  );
}

/** Takes these values out of the mappings and lists that hold them: nothing can be said of what they would be. */
export function leaveOut(values: ReadonlySet<unknown>, node: unknown): void {
  if (isMap(node)) {
    node.items = node.items.filter(({ value }) => !values.has(value));
    for (const { value } of node.items) leaveOut(values, value);
  } else if (isSeq(node)) {
    node.items = node.items.filter((item) => !values.has(item));
    for (const item of node.items) leaveOut(values, item);
  }
}
