import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { describeProblem } from '../../../sim/format/yaml/problem.ts';
import type { JsonSchema, Plain } from '../../../sim/format/yaml/schema.ts';
import { configurationReference } from '../../schema/testing/scenario-reference.ts';
import { plainConfiguration } from './configuration-schema.ts';
import { parseConfiguration } from './parse-configuration.ts';

const REFERENCE = configurationReference(plainConfiguration.jsonSchema());
const GUIDE = readFileSync(new URL('../../../docs/cluster/configuration.md', import.meta.url), 'utf8');
const EXAMPLES = [...GUIDE.matchAll(/^```yaml\n([\s\S]*?)^```$/gm)].map(([, text = '']) => text);

describe('the manual of controllers’ files', () => {
  it('has a reference that matches the schema', async () => {
    await expect(REFERENCE).toMatchFileSnapshot('../../../docs/reference/configuration-reference.md');
  });

  it.each(keysOf(plainConfiguration.jsonSchema()))('lists the key %s in a table', (key) => {
    const rows = REFERENCE.split('\n').filter((line) => line.startsWith('|'));
    expect(rows.join('\n')).toMatch(new RegExp(`[\`.]${key}\\b`));
  });

  it('has valid examples', () => {
    expect(EXAMPLES.length).toBeGreaterThan(0);
    for (const text of EXAMPLES) {
      const parsed = parseConfiguration('example.yaml', text);
      expect(parsed.ok ? [] : parsed.problems.map(describeProblem)).toEqual([]);
    }
  });
});

/** Returns the leaf keys at any depth. Sections appear as headings instead. */
function keysOf(schema: JsonSchema): readonly string[] {
  const keys = new Set<string>();
  const collect = (part: Plain | undefined): void => {
    if (typeof part !== 'object' || part === null || Array.isArray(part)) return;
    for (const [key, value] of Object.entries(((part as JsonSchema)['properties'] ?? {}) as JsonSchema)) {
      const inner = (value as JsonSchema)['properties'];
      if (inner === undefined) keys.add(key);
      else collect(value);
    }
  };
  collect(schema);
  return [...keys].sort();
}
