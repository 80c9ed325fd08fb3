import { readFileSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { transformSync } from 'oxc-transform';
import { describe, expect, it } from 'vitest';
import { renewalOf } from '../../dev/bundle/mutate.mjs';
import { SCENARIO_NAMES } from '../testing/scenario-files.ts';
import { ALL_PROPERTIES } from '../system/known-properties.ts';
import { FAMILIES } from './families.ts';
import { BUGS_BY_TESTS } from './testing/by-tests.ts';
import { CORRECT_CHANGES } from './testing/correct-changes.ts';

/** A known bug: a small patch of the sources. */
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

/** Returns those of a replacement's words that the patched file uses as variables, but does not declare. */
function undeclaredNames(file: string, text: string, replacement: string): string[] {
  const words = replacement.match(/\b[a-z_]\w*/gi) ?? [];
  const candidates = words.filter((word) => word !== 'this' && !(word in globalThis));
  // `define` replaces only references to global variables.
  const define = Object.fromEntries(candidates.map((word) => [word, `UNDECLARED_${word}`]));
  const { code, errors } = transformSync(file, text, { define });
  expect(errors).toEqual([]);
  return code.match(/(?<=UNDECLARED_)\w+/g) ?? [];
}

/** Returns the values that a replacement imports, but that their modules do not export. */
async function missingImports(file: string, replacement: string): Promise<string[]> {
  const missing = [];
  for (const [, names = '', path = ''] of replacement.matchAll(/import \{([^}]*)\} from '(.+)'/g)) {
    const exported = (await import(new URL(path, new URL(file, ROOT)).href)) as object;
    missing.push(...(names.match(/(?<=(?:^|,)\s*)\w+/g) ?? []).filter((name) => !(name in exported)));
  }
  return missing;
}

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

  it.each([
    ...mutants,
    ...BUGS_BY_TESTS.map((mutant) => ({ name: `by-tests/${mutant.id}.json`, mutant })),
    ...CORRECT_CHANGES.map((mutant) => ({ name: `correct/${mutant.id}.json`, mutant })),
  ])('$name applies to the current sources, and uses only names that exist', async ({ name, mutant }) => {
    const texts = new Map<string, string>();
    for (const { file, find, replace } of mutant.patches) {
      expect(file).toMatch(/^(?:core|sim\/world|scenarios\/nodes\/balancer)\/.*\.ts$/);
      const text = texts.get(file) ?? readFileSync(new URL(file, ROOT), 'utf8');
      expect(text.split(find).length - 1, renewalOf(`scenarios/mutants/${name}`)).toBe(1);
      texts.set(
        file,
        text.replace(find, () => replace),
      );
    }
    for (const [file, text] of texts) expect(text).not.toBe(readFileSync(new URL(file, ROOT), 'utf8'));
    for (const { file, replace } of mutant.patches) {
      expect(undeclaredNames(file, texts.get(file) ?? '', replace)).toEqual([]);
      expect(await missingImports(file, replace)).toEqual([]);
    }
  });
});

describe('the groups of properties that known bugs name', () => {
  it.each(Object.entries(FAMILIES))('%s names only existing properties, each once', (_family, ids) => {
    expect(ids.length).toBeGreaterThan(0);
    expect(ids.filter((id) => !PROPERTY_IDS.includes(id))).toEqual([]);
    expect(new Set(ids).size).toBe(ids.length);
  });
});
