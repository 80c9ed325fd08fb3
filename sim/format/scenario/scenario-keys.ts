import { seedSchema } from '../seed.ts';
import { listOf } from '../yaml/list-schema.ts';
import { closestMatch } from '../../primitives/values/closest-match.ts';
import { YamlLocation } from '../yaml/yaml-location.ts';
import type { NameReference } from '../yaml/yaml-location.ts';
import type { Problem } from '../yaml/problem.ts';
import { durationRange, partsPerMillion, percentages, range } from '../yaml/quantity.ts';
import { optional, record, required } from '../yaml/record.ts';
import { oneOf, text } from '../yaml/scalars.ts';
import { UNREADABLE } from '../yaml/schema.ts';
import type { Schema } from '../yaml/schema.ts';
import { readYaml } from '../yaml/yaml-source.ts';
import type { DocumentKind, YamlSource } from '../yaml/yaml-source.ts';
import { withObjectives } from './objectives.ts';
import type { Checks } from './objectives.ts';

/*
 * The keys that the scenario files of all systems share, and the function that parses such a file. A value is
 * drawn from a range once per seed, except for latencies, which are drawn for each message or save.
 */

const anyTime = durationRange(0, Infinity);

/** The `summary` key of a scenario file. */
export const SUMMARY = required(
  'summary',
  text('one line of text', '\\S.*', 300),
  'What happens, and what must hold, in one line.',
);
export const SEED = optional(
  'seed',
  seedSchema,
  'The default seed: `--seed`, `--seeds` and the `seed` of a gate override it. Shrinking writes it, because the smallest run may pass with other seeds. Default: random.',
);

/** The keys of a scenario file's `network` section. */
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
    '`any`: messages can be reordered; `fifo`: each link delivers in order. Default any.',
  ),
] as const;

/** The description of the `network` section, for the JSON schema. */
export const NETWORK_DOC = 'The network in the absence of faults.';

/** The `latency` key of a scenario file's `disk` section. */
export const DISK_LATENCY = optional(
  'latency',
  anyTime,
  'How long a save takes, drawn uniformly for each. Default 0s..10ms.',
);

/** The description of the `disk` section, for the JSON schema. */
export const DISK_DOC = 'The disks in the absence of faults.';

/** The `clocks` section of a scenario file. */
export const CLOCKS = optional(
  'clocks',
  record('the clocks: { drift }', [
    optional(
      'drift',
      range(partsPerMillion, [0, 100_000]),
      "Each clock's rate error is drawn from ± this. Default 0ppm.",
    ),
  ]),
  'The clocks in the absence of faults.',
);

/** The `disk` and `clocks` sections of a scenario file. */
export const MACHINE_FIELDS = [
  optional('disk', record('the disks: { latency }', [DISK_LATENCY]), DISK_DOC),
  CLOCKS,
] as const;

const id = text('the id of a property', '[a-z][a-z0-9-]*', 100);

/** The schema of a property id. Whether the property exists is checked once the whole file is parsed. */
export const propertySchema: Schema<string> = {
  ...id,
  read(node, location) {
    const read = id.read(node, location);
    if (read !== UNREADABLE) location.addReference('property', read, node);
    return read;
  },
};

/** The schema of a list of distinct property ids. */
export const propertyList = listOf(propertySchema, 'ids of properties', { distinct: true });

/**
 * Parses a scenario file. Returns the scenario, or all its problems in file order. `check` validates the
 * rules that span several values.
 */
export function readScenario<S extends Checks>(
  file: string,
  content: string,
  document: DocumentKind,
  schema: Schema<S>,
  check: (scenario: S | null, source: YamlSource, top: YamlLocation) => void,
): S | { readonly problems: readonly Problem[] } {
  const source = readYaml(file, content, document);
  if (!('root' in source)) return { problems: source };
  const problems: Problem[] = [];
  const mentions: NameReference[] = [];
  const top = new YamlLocation(source, '', problems, mentions);
  const scenario = schema.read(source.root, top);
  check(scenario === UNREADABLE ? null : scenario, source, top);
  if (scenario !== UNREADABLE && problems.length === 0) return withObjectives(scenario);
  return { problems: problems.toSorted((a, b) => a.line - b.line || a.column - b.column) };
}

/** Reports a problem if a referenced name is not one of the known names. */
export function expectKnown({ name, node, place: location }: NameReference, known: readonly string[]): void {
  if (!known.includes(name))
    location.report(node, { expected: `one of ${known.join(', ')}`, nearest: closestMatch(name, known) });
}
