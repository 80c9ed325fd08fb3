import { seedShape } from '../seed.ts';
import { listOf } from '../yaml/list-shape.ts';
import { nearestWord } from '../yaml/nearest-word.ts';
import { Place } from '../yaml/place.ts';
import type { Mention } from '../yaml/place.ts';
import type { Problem } from '../yaml/problem.ts';
import { durationRange, partsPerMillion, percentages, range } from '../yaml/quantity.ts';
import { optional, record, required } from '../yaml/record.ts';
import { oneOf, text } from '../yaml/scalars.ts';
import { UNREADABLE } from '../yaml/shape.ts';
import type { Shape } from '../yaml/shape.ts';
import { readYaml } from '../yaml/yaml-source.ts';
import type { DocumentKind, YamlSource } from '../yaml/yaml-source.ts';
import { withObjectives } from './objectives.ts';
import type { Checks } from './objectives.ts';

/*
 * What the scenario files of every system have: the keys, and the way in which they are read. A range is drawn from once for each
 * seed, unless it is a latency: then the world draws from it for each message or save.
 */

const anyTime = durationRange(0, Infinity);

/** `summary:` and `seed:` */
export const SUMMARY = required(
  'summary',
  text('one line of text', '\\S.*', 300),
  'What happens, and what must hold, in one line.',
);
export const SEED = optional(
  'seed',
  seedShape,
  'The default seed: `--seed`, `--seeds` and the `seed` of a gate override it. Shrinking writes it, because the smallest run may pass with other seeds. Default: random.',
);

/** The keys of `network:` */
export const NETWORK_FIELDS = [
  optional(
    'latency',
    anyTime,
    'One-way delay between members, drawn uniformly for each message. Default 1ms..10ms.',
  ),
  optional('clientLatency', anyTime, 'One-way delay between clients and members. Default: as `latency`.'),
  optional('loss', range(percentages), 'Share of the messages that are lost. Default 0%.'),
  optional('duplicate', range(percentages), 'Share of the messages that arrive twice. Default 0%.'),
  optional(
    'order',
    oneOf(['any', 'fifo']),
    '`any`: messages overtake each other; `fifo`: none does on the same link. Default any.',
  ),
] as const;

/** What `network:` is for. */
export const NETWORK_DOC = 'The network in the absence of faults.';

/** `disk:` and `clocks:` */
export const MACHINE_FIELDS = [
  optional(
    'disk',
    record('the disks: { latency }', [
      optional('latency', anyTime, 'How long a save takes, drawn uniformly for each. Default 0s..10ms.'),
    ]),
    'The disks in the absence of faults.',
  ),
  optional(
    'clocks',
    record('the clocks: { drift }', [
      optional(
        'drift',
        range(partsPerMillion, [0, 100_000]),
        "Each clock's rate error is drawn from ± this. Default 0ppm.",
      ),
    ]),
    'The clocks in the absence of faults.',
  ),
] as const;

const id = text('the id of a property', '[a-z][a-z0-9-]*', 100);

/** The id of a property. */
export const propertyShape: Shape<string> = {
  ...id,
  read(node, place) {
    const read = id.read(node, place);
    if (read !== UNREADABLE) place.mention('property', read, node);
    return read;
  },
};

/** Ids of properties. */
export const propertyList = listOf(propertyShape, 'ids of properties', { distinct: true });

/** Reads a file, and finds all that is wrong with it, in the order of the file. `check`: what no single value can tell. */
export function readScenario<S extends Checks>(
  file: string,
  content: string,
  document: DocumentKind,
  shape: Shape<S>,
  check: (scenario: S | null, source: YamlSource, top: Place) => void,
): S | { readonly problems: readonly Problem[] } {
  const source = readYaml(file, content, document);
  if (!('root' in source)) return { problems: source };
  const problems: Problem[] = [];
  const mentions: Mention[] = [];
  const top = new Place(source, '', problems, mentions);
  const scenario = shape.read(source.root, top);
  check(scenario === UNREADABLE ? null : scenario, source, top);
  if (scenario !== UNREADABLE && problems.length === 0) return withObjectives(scenario);
  return { problems: problems.toSorted((a, b) => a.line - b.line || a.column - b.column) };
}

/** Complains of a name that is none of those known. */
export function expectKnown({ name, node, place }: Mention, known: readonly string[]): void {
  if (!known.includes(name))
    place.complain(node, { expected: `one of ${known.join(', ')}`, nearest: nearestWord(name, known) });
}
