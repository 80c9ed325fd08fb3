import {
  bandwidths,
  durations,
  partsPerMillion,
  percentages,
  range,
  rates,
  single,
} from '../../../sim/format/yaml/quantity.ts';
import { SHARE_PATTERN } from '../../../sim/index.ts';
import type { JsonSchema } from '../../../sim/format/yaml/schema.ts';
import { anyNode, requester, member } from '../../input/file/node-schemas.ts';
import { CLUSTER_STATES } from '../../nodes/raft-cluster/states.ts';

/** The parts of a JSON schema that the reference page uses. */
interface SchemaNode {
  readonly description?: string;
  readonly type?: string;
  readonly const?: string;
  readonly enum?: readonly string[];
  readonly pattern?: string;
  readonly examples?: readonly string[];
  readonly minimum?: number;
  readonly maximum?: number;
  readonly items?: SchemaNode;
  readonly anyOf?: readonly SchemaNode[];
  readonly required?: readonly string[];
  readonly properties?: SchemaNodes;
  readonly patternProperties?: SchemaNodes;
}

type SchemaNodes = Readonly<Record<string, SchemaNode>>;

/** The keys that another page describes, with links to it. */
const ELSEWHERE: Readonly<Record<string, string>> = {
  'cluster.config': '[settings](configuration-reference.md)',
};

/** The display names of the values whose schema is a regular expression. */
const NOTATIONS = new Map([
  ...(
    [
      ['duration', durations],
      ['share', percentages],
      ['rate', rates],
      ['clock error', partsPerMillion],
      ['bandwidth', bandwidths],
    ] as const
  ).flatMap(([name, quantity]): [unknown, string][] => [
    [single(quantity).jsonSchema()['pattern'], name],
    [range(quantity).jsonSchema()['pattern'], `${name} or range`],
  ]),
  [`^${SHARE_PATTERN}$`, 'share'],
  [member.jsonSchema()['pattern'], 'member'],
  [anyNode.jsonSchema()['pattern'], 'node'],
  [requester.jsonSchema()['pattern'], '`operator` or a client'],
  ['^\\d+(\\.\\.\\d+)?$', 'a range'],
]);

/** Generates `docs/reference/scenario-reference.md`, which lists every key of a scenario file, from the JSON schema. */
export function scenarioReference(schema: JsonSchema): string {
  const keys = Object.entries((schema as SchemaNode).properties ?? {});
  const sections = keys.filter(([, part]) => isSection(part));
  return [
    generatedBy('scenarios/schema'),
    '# Reference of scenario files',
    'Every key of a [scenario file](../guides/scenarios.md), which explains how values are written. The page is generated from the [schema](../../scenarios/schema/scenario.schema.json) that editors use. A `?` marks a key that may be left out.',
    '## The file',
    table(
      ['key', 'takes', 'meaning', 'default'],
      [
        ...keys.map(([key, part]) =>
          isSection(part)
            ? [`[\`${key}\`](#${key.toLowerCase()})`, '', firstSentence(part), '']
            : row(key, part),
        ),
      ],
    ),
    ...sections.flatMap(([key, part]) => [
      `## ${key}`,
      part.description ?? '',
      ...(part.items?.anyOf === undefined ? keysOf(key, part) : formsOf(part.items.anyOf)),
    ]),
    '## States',
    'The states that `after` can name. In the files of your own system, it names a kind of message.',
    table(
      ['state', 'reached when'],
      [...CLUSTER_STATES].map(([name, { label }]) => [`\`${name}\``, label.replaceAll(/@\w+/g, '`$&`')]),
    ),
  ]
    .join('\n\n')
    .concat('\n');
}

/** Generates `docs/reference/configuration-reference.md`, which lists every key of a controller's file. */
export function configurationReference(schema: JsonSchema): string {
  const rowsOf = (path: string, parts: SchemaNodes): string[][] =>
    Object.entries(parts).flatMap(([key, part]) => {
      if (part.properties !== undefined) return rowsOf(`${path}${key}.`, part.properties);
      // A key without a type is validated by OpenZiti's rules, and not by the schema.
      const hasType = (part.type ?? part.enum ?? part.anyOf) !== undefined;
      return [row(`${path}${key}`, part, hasType ? describeValues(part) : 'as in OpenZiti')];
    });
  // `cluster` is another name of `raft`.
  const keys = Object.entries((schema as SchemaNode).properties ?? {}).filter(([key]) => key !== 'cluster');
  const head = ['key', 'takes', 'meaning', 'default'];
  return [
    generatedBy('scenarios/input/configuration/reference'),
    "# Reference of controllers' files",
    "Every key of a [controller's configuration](../cluster/configuration.md). The section `raft` can also be called `cluster`. The defaults and effects are those of a simulation; [real controllers](../real-machines/live.md) also use their addresses, certificates and data directory. OpenZiti ignores [some of these keys](../cluster/openziti.md).",
    ...keys.flatMap(([key, { properties }]) =>
      properties === undefined ? [] : [`## ${key}`, table(head, rowsOf('', properties))],
    ),
    '## Other sections',
    table(head, rowsOf('', Object.fromEntries(keys.filter(([, part]) => part.properties === undefined)))),
  ]
    .join('\n\n')
    .concat('\n');
}

function generatedBy(tests: string): string {
  return `<!-- Generated from the source; do not edit. To renew: npx vitest run ${tests} --update -->`;
}

function isSection({ properties, items }: SchemaNode): boolean {
  return properties !== undefined || items?.anyOf !== undefined;
}

function firstSentence({ description = '' }: SchemaNode): string {
  return /^.*?\.(?=\s|$)/.exec(description)?.[0] ?? description;
}

/**
 * Formats the keys of a section, including nested ones. Keys that are accepted only for OpenZiti's sake are
 * listed in one line.
 */
function keysOf(section: string, part: SchemaNode): readonly string[] {
  const rows: string[][] = [];
  const unused = new Map<string, string[]>();
  const collect = (path: string, parts: SchemaNodes): void => {
    for (const [key, value] of Object.entries(parts)) {
      const name = `${path}${key}`;
      const inner = value.properties ?? (value.patternProperties && named(value.patternProperties));
      if (/\bNo effect\b/.test(value.description ?? ''))
        unused.set(path, [...(unused.get(path) ?? []), `\`${key}\``]);
      else if (inner === undefined || isWeights(value) || ELSEWHERE[`${section}.${name}`] !== undefined) {
        rows.push(row(name, value, ELSEWHERE[`${section}.${name}`]));
      } else {
        if (value.patternProperties !== undefined) rows.push(row(name, value));
        collect(`${name}.`, inner);
      }
    }
  };
  collect('', part.properties ?? {});
  const notes = [...unused].map(
    ([path, keys]) => `Read in \`${path.slice(0, -1)}\`, and without an effect: ${keys.join(', ')}.`,
  );
  return [table(['key', 'takes', 'meaning', 'default'], rows), ...notes];
}

/** Returns the schema of a mapping whose keys are node names, under the placeholder `NODE`. */
function named(parts: SchemaNodes): SchemaNodes {
  return Object.values(parts)[0]?.properties === undefined
    ? {}
    : { NODE: Object.values(parts)[0] as SchemaNode };
}

function isWeights({ properties, required }: SchemaNode): boolean {
  return (
    properties !== undefined &&
    required === undefined &&
    Object.values(properties).every(({ type }) => type === 'integer')
  );
}

/** Formats the variants of a list item, followed by the keys of all variants, each described once. */
function formsOf(forms: readonly SchemaNode[]): readonly string[] {
  const common = Object.keys(forms[0]?.properties ?? {}).filter((key) =>
    forms.every(({ properties }) => properties?.[key] !== undefined),
  );
  const rows: string[][] = [];
  const keys = new Map<string, { readonly cells: readonly string[]; readonly variantKeys: string[] }>();
  for (const { properties = {}, required = [] } of forms) {
    const variantKey = required.find((key) => !common.includes(key)) ?? '';
    const beside = Object.keys(properties).filter((key) => key !== variantKey && !common.includes(key));
    const collect = (parts: SchemaNodes): void => {
      for (const [key, part] of Object.entries(parts)) {
        const cells = row(key, part);
        const known = keys.get(cells.join('|')) ?? { cells, variantKeys: [] };
        keys.set(cells.join('|'), known);
        if (key !== variantKey && !known.variantKeys.includes(variantKey)) known.variantKeys.push(variantKey);
        collect(part.properties ?? {});
      }
    };
    collect(properties);
    const { [variantKey]: own = {} } = properties;
    rows.push([
      `\`${variantKey}\``,
      describeValues(own),
      own.description ?? '',
      beside.map((key) => `\`${key}\``).join(', '),
    ]);
  }
  const shared = [...keys.values()].filter(({ variantKeys }) => variantKeys.length > 0);
  return [
    table(['key', 'takes', 'what happens', 'further keys'], rows),
    'Their additional and nested keys:',
    table(
      ['key', 'of', 'takes', 'meaning'],
      shared
        .toSorted((a, b) => (a.cells[0] ?? '').localeCompare(b.cells[0] ?? '', 'en'))
        .map(({ cells: [key = '', value = '', meaning = ''], variantKeys }) => [
          key,
          variantKeys.length === forms.length
            ? 'all'
            : variantKeys.map((variantKey) => `\`${variantKey}\``).join(', '),
          value,
          meaning,
        ]),
    ),
  ];
}

/** Returns a table row with a key, its accepted values, its meaning and its default. */
function row(key: string, part: SchemaNode, value = describeValues(part)): string[] {
  const [, meaning = '', colon, standard = ''] =
    /^(.*?)(?: ?Default(:)? (.*)\.)?$/s.exec(part.description ?? '') ?? [];
  return [`\`${key}\``, value, meaning, standard === '' || colon === ':' ? standard : `\`${standard}\``];
}

/** Describes the values that a schema accepts. */
function describeValues(part: SchemaNode): string {
  const { type, pattern, minimum, maximum, properties, examples } = part;
  if (part.anyOf !== undefined) return part.anyOf.map(describeValues).join(' or ');
  if (part.const !== undefined) return `\`${part.const}\``;
  if (part.enum !== undefined) return part.enum.map((variantKey) => `\`${variantKey}\``).join(', ');
  if (part.items !== undefined) return `list of ${describeValues(part.items)}`;
  if (part.patternProperties !== undefined) return 'nodes with their settings';
  if (properties !== undefined) {
    const keys = Object.keys(properties);
    if (isWeights(part)) return `weights of ${keys.map((key) => `\`${key}\``).join(', ')}`;
    return `\`{ ${keys.map((key) => (part.required?.includes(key) === true ? key : `${key}?`)).join(', ')} }\``;
  }
  if (type === 'boolean') return '`true`, `false`';
  if (type === 'integer' || type === 'number')
    return maximum === undefined ? 'a whole number' : `${minimum ?? 0} to ${maximum}`;
  return NOTATIONS.get(pattern) ?? examples?.map((text) => `\`${text}\``).join(', ') ?? 'text';
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  return [line(head), line(head.map(() => '---')), ...rows.map(line)].join('\n');
}
