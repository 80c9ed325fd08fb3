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
import type { JsonSchema } from '../../../sim/format/yaml/shape.ts';
import { anyNode, requester, member } from '../../file/node-shapes.ts';

/** What the page uses of a JSON schema. */
interface Part {
  readonly description?: string;
  readonly type?: string;
  readonly const?: string;
  readonly enum?: readonly string[];
  readonly pattern?: string;
  readonly examples?: readonly string[];
  readonly minimum?: number;
  readonly maximum?: number;
  readonly items?: Part;
  readonly anyOf?: readonly Part[];
  readonly required?: readonly string[];
  readonly properties?: Parts;
  readonly patternProperties?: Parts;
}

type Parts = Readonly<Record<string, Part>>;

/** Parts that another page describes. */
const ELSEWHERE: Readonly<Record<string, string>> = {
  'cluster.config': '[settings](configuration.md)',
};

/** How the values are called whose schema is a regular expression. */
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

/** `docs/scenario-reference.md`: every key of a scenario file, from the schema that editors have. */
export function scenarioReference(schema: JsonSchema): string {
  const keys = Object.entries((schema as Part).properties ?? {});
  const sections = keys.filter(([, part]) => isSection(part));
  return [
    '# Reference of scenario files',
    'Every key of a [scenario file](scenario-format.md), which says how values are written. The page is made from the [schema](../scenarios/schema/scenario.schema.json) that editors use. A `?` marks a key that may be left out.',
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
  ]
    .join('\n\n')
    .concat('\n');
}

function isSection({ properties, items }: Part): boolean {
  return properties !== undefined || items?.anyOf !== undefined;
}

function firstSentence({ description = '' }: Part): string {
  return /^.*?\.(?=\s|$)/.exec(description)?.[0] ?? description;
}

/** The keys of a section, those of mappings inside it too, and in one line those that are read for OpenZiti's sake alone. */
function keysOf(section: string, part: Part): readonly string[] {
  const rows: string[][] = [];
  const idle = new Map<string, string[]>();
  const collect = (path: string, parts: Parts): void => {
    for (const [key, value] of Object.entries(parts)) {
      const name = `${path}${key}`;
      const inner = value.properties ?? (value.patternProperties && named(value.patternProperties));
      if (/\bNo effect\b/.test(value.description ?? ''))
        idle.set(path, [...(idle.get(path) ?? []), `\`${key}\``]);
      else if (inner === undefined || isWeights(value) || ELSEWHERE[`${section}.${name}`] !== undefined) {
        rows.push(row(name, value, ELSEWHERE[`${section}.${name}`]));
      } else {
        if (value.patternProperties !== undefined) rows.push(row(name, value));
        collect(`${name}.`, inner);
      }
    }
  };
  collect('', part.properties ?? {});
  const notes = [...idle].map(
    ([path, keys]) => `Read in \`${path.slice(0, -1)}\`, and without an effect: ${keys.join(', ')}.`,
  );
  return [table(['key', 'takes', 'meaning', 'default'], rows), ...notes];
}

/** Keys that are names of nodes. */
function named(parts: Parts): Parts {
  return Object.values(parts)[0]?.properties === undefined ? {} : { NODE: Object.values(parts)[0] as Part };
}

function isWeights({ properties, required }: Part): boolean {
  return (
    properties !== undefined &&
    required === undefined &&
    Object.values(properties).every(({ type }) => type === 'integer')
  );
}

/** The forms that an item of a list may have, and below them the keys of all forms, each with its meaning once. */
function formsOf(forms: readonly Part[]): readonly string[] {
  const common = Object.keys(forms[0]?.properties ?? {}).filter((key) =>
    forms.every(({ properties }) => properties?.[key] !== undefined),
  );
  const rows: string[][] = [];
  const keys = new Map<string, { readonly cells: readonly string[]; readonly words: string[] }>();
  for (const { properties = {}, required = [] } of forms) {
    const word = required.find((key) => !common.includes(key)) ?? '';
    const beside = Object.keys(properties).filter((key) => key !== word && !common.includes(key));
    const collect = (parts: Parts): void => {
      for (const [key, part] of Object.entries(parts)) {
        const cells = row(key, part);
        const known = keys.get(cells.join('|')) ?? { cells, words: [] };
        keys.set(cells.join('|'), known);
        if (key !== word && !known.words.includes(word)) known.words.push(word);
        collect(part.properties ?? {});
      }
    };
    collect(properties);
    const { [word]: own = {} } = properties;
    rows.push([
      `\`${word}\``,
      takes(own),
      own.description ?? '',
      beside.map((key) => `\`${key}\``).join(', '),
    ]);
  }
  const shared = [...keys.values()].filter(({ words }) => words.length > 0);
  return [
    table(['key', 'takes', 'what happens', 'may stand beside it'], rows),
    'The keys beside and inside them:',
    table(
      ['key', 'of', 'takes', 'meaning'],
      shared
        .toSorted((a, b) => (a.cells[0] ?? '').localeCompare(b.cells[0] ?? '', 'en'))
        .map(({ cells: [key = '', value = '', meaning = ''], words }) => [
          key,
          words.length === forms.length ? 'all' : words.map((word) => `\`${word}\``).join(', '),
          value,
          meaning,
        ]),
    ),
  ];
}

/** Key, what it takes, meaning and default. */
function row(key: string, part: Part, value = takes(part)): string[] {
  const [, meaning = '', colon, standard = ''] =
    /^(.*?)(?: ?Default(:)? (.*)\.)?$/s.exec(part.description ?? '') ?? [];
  return [`\`${key}\``, value, meaning, standard === '' || colon === ':' ? standard : `\`${standard}\``];
}

/** What can be written there, in words. */
function takes(part: Part): string {
  const { type, pattern, minimum, maximum, properties, examples } = part;
  if (part.anyOf !== undefined) return part.anyOf.map(takes).join(' or ');
  if (part.const !== undefined) return `\`${part.const}\``;
  if (part.enum !== undefined) return part.enum.map((word) => `\`${word}\``).join(', ');
  if (part.items !== undefined) return `list of ${takes(part.items)}`;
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
