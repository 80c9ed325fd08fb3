import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { describe, expect, test } from 'vitest';
import { joinPath } from '../../reports/paths.ts';

const PACKAGE = JSON.parse(readFileSync('package.json', 'utf8')) as {
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
};

/** Returns everything that a file imports: modules and packages, types and values. */
function importsOf(file: string): readonly string[] {
  const source = readFileSync(file, 'utf8');
  return [...source.matchAll(/(?:from|import)\s*\(?\s*'([^']+)'/g)].map(([, from = '']) => from);
}

describe('the harness (C1)', () => {
  test('is TypeScript with fast-check, seedrandom, vitest and tsx', () => {
    const packages = { ...PACKAGE.dependencies, ...PACKAGE.devDependencies };
    for (const name of ['typescript', 'fast-check', 'seedrandom', 'vitest', 'tsx']) {
      expect(packages, name).toHaveProperty([name]);
    }
  });

  test('has sim, core, scenarios and reports at the top, beside package.json and tsconfig.json', () => {
    for (const path of ['package.json', 'tsconfig.json', 'sim', 'core', 'scenarios', 'reports']) {
      expect(existsSync(path), path).toBe(true);
    }
  });
});

describe('Raft (C2)', () => {
  const CORE = readdirSync('core', { recursive: true, encoding: 'utf8' })
    .map((file) => joinPath('core', file))
    .filter((file) => file.endsWith('.ts') && !/\.test\.ts$|\/testing\//.test(file));

  test('is pure: the core imports only its own files, so it has no access to I/O or timers', () => {
    expect(CORE.length).toBeGreaterThan(50);
    const foreign = CORE.flatMap((file) =>
      importsOf(file)
        .filter((from) => !from.startsWith('.') || !joinPath(dirname(file), from).startsWith('core/'))
        .map((from) => `${file}: ${from}`),
    );
    expect(foreign).toEqual([]);
  });
});
