import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { VOCABULARY } from '../../system/known-properties.ts';
import { parseScenario } from './parse-scenario.ts';
import { describeProblem } from '../../../sim/format/yaml/problem.ts';
import { actionSchema, scenarioSchema } from './scenario-schema.ts';
import { CHAOS_KINDS, PARTITION_SHAPES } from './scenario-keywords.ts';
import type { JsonSchema, Plain } from '../../../sim/format/yaml/schema.ts';

const page = (name: string): string =>
  readFileSync(new URL(`../../../docs/${name}.md`, import.meta.url), 'utf8');
const GUIDE = page('guides/scenarios') + page('guides/targeted-faults') + page('guides/objectives');
const REFERENCE = page('reference/scenario-reference') + page('reference/configuration-reference');

/** The examples for the built-in cluster. */
const EXAMPLES = [...GUIDE.matchAll(/^```yaml\n([\s\S]*?)^```$/gm)]
  .map(([, text = '']) => text)
  .filter((text) => !text.includes('system: ./'));

describe('the manual of scenario files', () => {
  it('has examples', () => {
    expect(EXAMPLES.length).toBeGreaterThanOrEqual(5);
  });

  it.each(EXAMPLES)('has an example (number %#) that parses as a valid scenario', (example) => {
    // An example of a single section lacks the keys that every scenario starts with.
    const text = /^name:/m.test(example) ? example : `name: example\nsummary: a part\n${example}`;
    const parsed = parseScenario('example.yaml', text, VOCABULARY);
    expect(parsed.ok ? [] : parsed.problems.map(describeProblem)).toEqual([]);
  });

  it('has every key in a table or a heading, and every kind and shape of chaos', () => {
    const words = [...keysOf(scenarioSchema.jsonSchema()), ...CHAOS_KINDS, ...PARTITION_SHAPES];
    const missing = words.filter((word) => !new RegExp(`(?:[\`.]|## )${word}\\b`).test(REFERENCE));
    expect(missing).toEqual([]);
  });

  it.each(keysOf(actionSchema.jsonSchema()))('shows the fault or setting %s in an example', (key) => {
    expect(EXAMPLES.join('\n')).toMatch(new RegExp(`\\b${key}:`));
  });
});

/** Returns all keys that a schema allows, at any depth. */
function keysOf(schema: JsonSchema): readonly string[] {
  const keys = new Set<string>();
  collect(schema, keys);
  return [...keys].sort();
}

function collect(schema: Plain | undefined, keys: Set<string>): void {
  if (typeof schema !== 'object' || schema === null) return;
  if (Array.isArray(schema)) {
    for (const one of schema as readonly Plain[]) collect(one, keys);
    return;
  }
  const { properties, items, anyOf } = schema as JsonSchema;
  for (const [key, part] of Object.entries((properties ?? {}) as JsonSchema)) {
    keys.add(key);
    collect(part, keys);
  }
  collect(items, keys);
  collect(anyOf, keys);
}
