import { readFileSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { SCENARIO_NAMES } from '../testing/scenario-files.ts';
import { ALL_PROPERTIES } from '../system/known-properties.ts';
import { FAMILIES } from './families.ts';

/** A known bug: a small patch of the sources in `core`. */
interface Mutant {
  readonly id: string;
  /** A one-sentence description of the bug. */
  readonly summary: string;
  /**
   * The scenario that should find the bug: a name, or the path of a regression if no other scenario finds it
   * quickly.
   */
  readonly scenario: string;
  /** The families of properties, or the ids of properties, that the bug violates. */
  readonly family?: readonly string[];
  /** The property that should find the bug, if there is exactly one. */
  readonly property?: string;
  /** The patches, which are applied in order. Each `find` text must then occur exactly once in its file. */
  readonly patches: readonly { readonly file: string; readonly find: string; readonly replace: string }[];
}

const FOLDER = new URL('./', import.meta.url);
const ROOT = new URL('../../', FOLDER);
const FIELDS = ['id', 'summary', 'scenario', 'family', 'property', 'patches'];
const SCENARIOS = [
  ...SCENARIO_NAMES,
  ...readdirSync(fileURLToPath(new URL('scenarios/regressions/', ROOT)))
    .filter((name) => name.endsWith('.yaml'))
    .map((name) => `./scenarios/regressions/${name}`),
];
const PROPERTY_IDS = ALL_PROPERTIES.map(({ id }) => id);
const mutants = readdirSync(fileURLToPath(FOLDER))
  .filter((name) => name.endsWith('.json'))
  .map((name) => ({
    name,
    mutant: JSON.parse(readFileSync(new URL(name, FOLDER), 'utf8')) as Mutant,
  }));

describe('the known bugs', () => {
  it('are not an empty list', () => {
    expect(mutants.length).toBeGreaterThan(120);
  });

  it.each(mutants)('$name has a complete description', ({ name, mutant }) => {
    expect(`${mutant.id}.json`).toBe(name);
    const fields = Object.keys(mutant);
    expect(fields).toEqual(FIELDS.filter((field) => fields.includes(field)));
    expect(mutant.summary).toMatch(/^[A-Z].*[^.]\.$/);
    expect(mutant.summary.length).toBeLessThanOrEqual(140);
    expect(SCENARIOS).toContain(mutant.scenario);
    if (mutant.property !== undefined) expect(PROPERTY_IDS).toContain(mutant.property);
    const codes = [...Object.keys(FAMILIES), ...PROPERTY_IDS];
    expect(mutant.family?.filter((code) => !codes.includes(code)) ?? []).toEqual([]);
    expect(mutant.family ?? mutant.property).toBeDefined();
  });

  it.each(mutants)('$name applies to the current sources', ({ mutant }) => {
    const texts = new Map<string, string>();
    for (const { file, find, replace } of mutant.patches) {
      expect(file).toMatch(/^core\/.*\.ts$/);
      const text = texts.get(file) ?? readFileSync(new URL(file, ROOT), 'utf8');
      expect(text.split(find)).toHaveLength(2);
      texts.set(
        file,
        text.replace(find, () => replace),
      );
    }
    for (const [file, text] of texts) expect(text).not.toBe(readFileSync(new URL(file, ROOT), 'utf8'));
  });
});

describe('the groups of properties that known bugs name', () => {
  it.each(Object.entries(FAMILIES))('%s names only existing properties, each once', (_family, ids) => {
    expect(ids.length).toBeGreaterThan(0);
    expect(ids.filter((id) => !PROPERTY_IDS.includes(id))).toEqual([]);
    expect(new Set(ids).size).toBe(ids.length);
  });
});
