import { isMap, isScalar } from 'yaml';
import type { YamlLocation } from '../../../sim/format/yaml/yaml-location.ts';
import { optional, record } from '../../../sim/format/yaml/record.ts';
import { UNREADABLE } from '../../../sim/format/yaml/schema.ts';
import type { JsonSchema, Plain, Schema } from '../../../sim/format/yaml/schema.ts';
import type { YamlValue } from '../../../sim/format/yaml/yaml-source.ts';
import { fieldsIn } from '../settings/fields.ts';
import { NODE_SETTINGS } from '../settings/table.ts';
import { drawnConfiguration } from './configuration-schema.ts';
import { RANGE_VALUES } from './value-schemas.ts';
import { UNUSED_RAFT_KEYS } from './unused-keys.ts';
import type { NodeConfiguration } from './configuration-schema.ts';

/** The keys that may differ between nodes. */
const OWN_KEYS = fieldsIn('raft', RANGE_VALUES)
  .filter(({ key }) => NODE_SETTINGS.some((setting) => setting.key === key))
  .map((field) => ({ ...field, doc: 'As in `config`.' }));

const ownRaft = record('what one node has for itself of raft', OWN_KEYS, UNUSED_RAFT_KEYS);

const written: Schema<NodeConfiguration> = record("one node's own configuration: { raft: { … } }", [
  optional('raft', ownRaft, 'Consensus.'),
]);

/** The schema of one node's own settings. */
const nodeConfiguration: Schema<NodeConfiguration> = {
  ...written,
  read(node, location) {
    const value = written.read(node, location);
    explainShared(node, location, drawnConfiguration.jsonSchema());
    return value;
  },
};

/** The schema of `perNode`, which maps node names to their own settings. */
export const perNodeSchema: Schema<Readonly<Record<string, NodeConfiguration>>> = {
  expected: 'nodes with their own configuration, as in { ctrl3: { raft: { preferredLeader: true } } }',
  read(node, location) {
    if (!isMap(node)) {
      location.report(node, { expected: this.expected });
      return UNREADABLE;
    }
    const values: Record<string, NodeConfiguration> = {};
    let sound = true;
    for (const { key, value } of node.items) {
      const name = isScalar(key) ? String(key.value) : '';
      if (!isScalar(key) || !/^ctrl[1-9]\d{0,2}$/.test(name)) {
        location.report(key as YamlValue, { expected: 'a node such as ctrl1' });
        sound = false;
        continue;
      }
      if (values[name] !== undefined) {
        location.report(key, { found: `the node ${name} a second time`, expected: 'it once' });
        sound = false;
        continue;
      }
      location.addReference('member', name, key);
      const read = nodeConfiguration.read(value as YamlValue, location.key(name));
      if (read === UNREADABLE) sound = false;
      else values[name] = read;
    }
    return sound ? values : UNREADABLE;
  },
  print: (values) =>
    Object.fromEntries(
      Object.keys(values)
        .sort()
        .map((name) => [name, nodeConfiguration.print(values[name] ?? {})]),
    ),
  jsonSchema: () => ({
    type: 'object',
    patternProperties: { '^ctrl[1-9][0-9]{0,2}$': nodeConfiguration.jsonSchema() },
    additionalProperties: false,
  }),
};

/**
 * Reports a shared setting that is stated for one node with a specific message, instead of as an unknown key.
 */
function explainShared(node: YamlValue, location: YamlLocation, schema: Plain): void {
  if (!isMap(node)) return;
  const shared = ((schema as JsonSchema)['properties'] ?? {}) as JsonSchema;
  for (const { key, value } of node.items) {
    if (!isScalar(key)) continue;
    const name = String(key.value);
    const known = Object.keys(shared).includes(name);
    if (known && location.retract(key)) {
      location.report(key, {
        found: `${name} for one node`,
        expected: `it in config, the same on all nodes; of its own a node may have raft: { ${OWN_KEYS.map((own) => own.key).join(', ')} }`,
      });
    } else if (known && isMap(value)) {
      explainShared(value, location.key(name), shared[name] ?? {});
    }
  }
}
