import { isMap } from 'yaml';
import type { Document, Node } from 'yaml';
import { closestMatch } from '../../sim/primitives/values/closest-match.ts';
import type { AdjustedSetting, AnyForm, CommonScenario, ScenarioChoices } from '../../sim/index.ts';
import type { KeyAdvice } from '../../reports/index.ts';
import { CommandError } from '../host/command-error.ts';
import { formatKeyValue } from '../backend/key-value.ts';
import type { KeyValue } from '../backend/key-value.ts';
import { loadYaml, parseYaml } from '../../sim/format/yaml/load-yaml.ts';

/** The keys that identify a scenario or its code, and are read before it can be changed. */
const FIXED = ['name', 'system', 'upgradeFrom', 'shrunkWith'];

/** The max number of keys that an error message lists. */
const MAX_LISTED = 6;

/**
 * Returns the scenario as it would be read if its file had these values. A key is a path with dots, of which any
 * unambiguous end is enough: `base_timeout` stands for `cluster.config.controller.heartbeat.base_timeout`.
 *
 * @throws {CommandError} of kind `usage` if a key or a value is invalid, or if one of the `choices` would override it
 */
export function withKeysSet(
  scenario: CommonScenario,
  values: readonly KeyValue[],
  choices: ScenarioChoices,
  form: AnyForm,
): CommonScenario {
  const { editing } = form;
  if (editing === undefined)
    throw new CommandError('usage', 'the scenarios of this system cannot be changed by key');
  const known = pathsIn(editing.schema());
  const document = parseYaml(editing.print(scenario));
  // By path: the key or the option that has set it.
  const keys = new Map<string, string>();
  if (choices.durationMicros !== null) keys.set('duration', '--duration');
  if (choices.properties !== null) keys.set('properties', '--properties');
  if (choices.nodes !== null && editing.optionKeys !== undefined)
    keys.set(editing.optionKeys.nodes, '--nodes');
  for (const { key, value } of values) {
    const path = pathOf(key, known, editing.synonyms ?? {});
    const [, earlier] = [...keys].find(([other]) => overlap(path, other)) ?? [];
    if (earlier !== undefined)
      throw new CommandError('usage', `${key} is set twice${earlier === key ? '' : `, also as ${earlier}`}`);
    keys.set(path, key);
    setIn(document, path.split('.'), { key, value });
  }
  // No jump of the clocks may pass a deadline that the user has set.
  if (keys.has('maxRecovery') && !keys.has('maxClockJump')) document.delete('maxClockJump');
  const reading = form.read(scenario.name, document.toString());
  if ('value' in reading) return reading.value;
  const [first, ...others] = reading.mistakes.map(({ message }) => message);
  throw new CommandError('usage', `${values.map(formatKeyValue).join(', ')}: ${first}`, { notes: others });
}

/** Returns the settings that the runs of a scenario adjust only because its keys were changed. */
export function adjustedByKeys(
  original: CommonScenario,
  changed: CommonScenario,
  { editing }: AnyForm,
): readonly AdjustedSetting[] {
  const [before = [], after = []] = [original, changed].map((scenario) => editing?.adjusted?.(scenario));
  return after.filter(({ key, value }) => !before.some((each) => each.key === key && each.value === value));
}

/** Returns all errors of a changed scenario's configuration, and the warnings that the `values` have caused. */
export function adviceOnKeys(
  original: CommonScenario,
  changed: CommonScenario,
  values: readonly KeyValue[],
  form: AnyForm,
): KeyAdvice {
  const [before, after] = [original, changed].map((scenario) => form.editing?.review?.(scenario));
  return {
    errors: after?.errors ?? [],
    warnings: after?.warnings.filter((warning) => before?.warnings.includes(warning) !== true) ?? [],
    measures: Object.entries(form.editing?.effects ?? {}).flatMap(([path, measures]) =>
      changesKey(values, path, form) ? measures : [],
    ),
  };
}

/** Whether one of the values changes the key with this path. The values must be valid for {@link withKeysSet}. */
export function changesKey(
  values: readonly KeyValue[],
  path: string | undefined,
  { editing }: AnyForm,
): boolean {
  if (values.length === 0 || path === undefined || editing === undefined) return false;
  const known = pathsIn(editing.schema());
  return values.some(({ key }) => overlap(pathOf(key, known, editing.synonyms ?? {}), path));
}

/** Whether two paths are the same, or one is inside the other. */
function overlap(a: string, b: string): boolean {
  return `${a}.`.startsWith(`${b}.`) || `${b}.`.startsWith(`${a}.`);
}

function setIn(document: Document, path: readonly string[], { key, value }: KeyValue): void {
  const node = nodeOf({ key, value });
  for (let length = 1; length < path.length; length += 1) {
    const parent = path.slice(0, length);
    if (document.hasIn(parent) && !isMap(document.getIn(parent)))
      throw new CommandError('usage', `${key}: ${parent.join('.')} has no keys inside it`);
  }
  document.setIn(path, node);
}

/** Parses a value as YAML. */
function nodeOf(given: KeyValue): Node {
  const invalid = (why: string): CommandError =>
    new CommandError('usage', `${formatKeyValue(given)}: the value is ${why}`);
  const loaded = loadYaml(given.value, 'value');
  if ('mistakes' in loaded) throw invalid(`not valid YAML (${loaded.mistakes[0].message})`);
  const { contents } = loaded.document;
  if (contents === null) throw invalid('only a YAML comment: put it in quotes');
  return contents;
}

/** Returns the paths of all keys that a JSON schema names, apart from those inside lists. */
function pathsIn(schema: unknown, prefix = ''): string[] {
  const { properties = {}, anyOf = [] } = schema as { properties?: object; anyOf?: readonly unknown[] };
  const own = Object.entries(properties).flatMap(([key, inner]) => [
    prefix + key,
    ...pathsIn(inner, `${prefix}${key}.`),
  ]);
  return [...new Set([...own, ...anyOf.flatMap((each) => pathsIn(each, prefix))])];
}

function pathOf(key: string, known: readonly string[], synonyms: Readonly<Record<string, string>>): string {
  const printed = (path: string): string => {
    const [other, usual] = Object.entries(synonyms).find(([each]) => `${path}.`.startsWith(`${each}.`)) ?? [
      '',
      '',
    ];
    return usual + path.slice(other.length);
  };
  const [top = ''] = key.split('.');
  if (FIXED.includes(top))
    throw new CommandError('usage', `${key} cannot be changed by an option: edit the scenario`);
  if (known.includes(key)) return printed(key);
  const matches = [...new Set(known.filter((path) => path.endsWith(`.${key}`)).map(printed))];
  const [only, ...others] = matches;
  if (only !== undefined && others.length === 0) return only;
  if (only !== undefined) {
    const listed = matches.slice(0, MAX_LISTED).join(', ');
    throw new CommandError('usage', `the key ${key} is ambiguous: write one of ${listed}`);
  }
  // The scenario's reader knows more about a whole path, whose keys may be the user's own.
  if (top !== key && known.includes(top)) return key;
  const depth = key.split('.').length;
  const nearest = closestMatch(
    key,
    known.map((path) => path.split('.').slice(-depth).join('.')),
  );
  const hint = nearest === null ? 'see docs/reference/scenario-reference.md' : `did you mean ${nearest}?`;
  throw new CommandError('usage', `the scenario has no key ${key}: ${hint}`);
}
