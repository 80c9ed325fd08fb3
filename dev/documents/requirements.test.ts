import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { DEFAULT_SYSTEM } from '../../runner/built-in/default-system.ts';
import { readRequirements } from './testing/requirements-document.ts';

const REQUIREMENTS = readRequirements(readFileSync('scenarios/requirements.md', 'utf8'));

describe('scenarios/requirements.md', () => {
  it('has every requirement that a property states', () => {
    const stated = DEFAULT_SYSTEM.properties.flatMap(({ requirements }) => requirements);
    expect(REQUIREMENTS.map(({ id }) => id)).toEqual(expect.arrayContaining(stated));
  });

  it.each(REQUIREMENTS)('names files that exist for $id, and properties that state it', (requirement) => {
    const { id, built, properties, tests } = requirement;
    expect(built).not.toEqual([]);
    expect([...properties, ...tests]).not.toEqual([]);
    expect([...built, ...tests].filter((path) => !existsSync(path))).toEqual([]);
    const stating = DEFAULT_SYSTEM.properties.filter(({ requirements }) => requirements.includes(id));
    expect(stating.map((property) => property.id)).toEqual(expect.arrayContaining([...properties]));
  });
});
