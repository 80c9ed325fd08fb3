import { describe, expect, test, vi } from 'vitest';
import { brokenRules, brokenTypedRules } from './testing/lint.ts';

// Concurrent tests share one oxlint process.
vi.setConfig({ maxConcurrency: 1000 });

describe.concurrent('imports between modules', () => {
  test.each([
    ['core/raft/planted.ts', 'node:fs'],
    ['core/raft/planted.ts', 'fs'],
    ['core/raft/planted.ts', 'seedrandom'],
    ['core/raft/planted.ts', '../../sim/index.ts'],
    ['core/planted.ts', '../scenarios/index.ts'],
    ['core/planted.ts', '../vitest.config.ts'],
    ['core/planted.ts', '../../elsewhere.ts'],
    ['sim/planted.ts', '../core/raft/index.ts'],
    ['sim/planted.ts', './format/seed.ts'],
    ['exports/planted.ts', '../main.ts'],
    ['sim/world/planted.ts', '../../core/raft/index.ts'],
    ['sim/planted.ts', 'node:crypto'],
    ['sim/planted.ts', 'yaml'],
    ['scenarios/planted.ts', '../cli/main.ts'],
    ['scenarios/planted.ts', '../reports/index.ts'],
    ['scenarios/planted.ts', 'node:path'],
    ['scenarios/planted.ts', 'fast-check'],
    ['reports/planted.ts', '../core/raft/index.ts'],
    ['reports/planted.ts', '../cli/main.ts'],
    ['cli/planted.ts', '../bench/main.ts'],
    ['cli/planted.ts', '../core/raft/index.ts'],
    ['cli/planted.ts', '../scenarios/prepare.ts'],
    ['runner/system/planted.ts', '../../scenarios/system/prepare.ts'],
    ['gates/planted.ts', '../scenarios/prepare.ts'],
    ['sim/planted.ts', '../scenarios/prepare.ts'],
    ['reports/planted.ts', '../scenarios/prepare.ts'],
    ['cli/planted.ts', 'vitest'],
    ['dev/bench/planted.ts', '../../cli/main.ts'],
    ['cli/planted.ts', '../gates/index.ts'],
    ['cli/planted.ts', 'fast-check'],
    ['gates/planted.ts', '../bench/main.ts'],
    ['gates/planted.ts', 'yaml'],
    ['runner/planted.ts', '../extensions/programs/runtime/program.ts'],
    ['cli/planted.ts', '../extensions/live/index.ts'],
    ['gates/planted.ts', '../extensions/check/check.ts'],
    ['platform/planted.ts', '../extensions/programs/runtime/program.ts'],
    ['extensions/programs/planted.ts', '../../runner/create-backend.ts'],
    ['extensions/live/planted.ts', '../programs/runtime/program.ts'],
    ['extensions/unlisted/planted.ts', '../programs/runtime/program.ts'],
  ])('%s may not import %s', async (file, source) => {
    expect(await brokenRules(file, `import { x } from '${source}';\nx();`)).toEqual([
      'lockstep/allowed-imports',
    ]);
    expect(await brokenRules(file, `import type { X } from '${source}';\nconst x: X = 1;\nx;`)).toContain(
      'lockstep/allowed-imports',
    );
    expect(await brokenRules(file, `export * from '${source}';`)).toEqual(['lockstep/allowed-imports']);
    expect(await brokenRules(file, `export { x } from '${source}';`)).toEqual(['lockstep/allowed-imports']);
    expect(await brokenRules(file, `const f = (x: import('${source}').X) => x;\nf;`)).toContain(
      'lockstep/allowed-imports',
    );
    expect(await brokenRules(file, `const x = import('${source}');\nx;`)).toContain(
      'lockstep/allowed-imports',
    );
  });

  test.each([
    ['core/raft/planted.ts', './log.ts'],
    ['core/raft/planted.ts', '../process/process.ts'],
    ['sim/planted.ts', 'seedrandom'],
    ['scenarios/planted.ts', '../core/raft/index.ts'],
    ['scenarios/planted.ts', '../sim/index.ts'],
    ['scenarios/planted.ts', 'yaml'],
    ['reports/planted.ts', '../sim/index.ts'],
    ['reports/planted.ts', 'node:fs'],
    ['runner/built-in/default-system.ts', '../scenarios/prepare.ts'],
    ['cli/planted.ts', '../reports/index.ts'],
    ['cli/planted.ts', 'commander'],
    ['cli/planted.ts', 'node:path'],
    ['dev/bench/planted.ts', '../../core/raft/index.ts'],
    ['gates/planted.ts', 'fast-check'],
    ['gates/planted.ts', 'vitest'],
    ['gates/planted.ts', '../runner/files/output-file.ts'],
    ['sim/planted.test.ts', '../core/raft/index.ts'],
    ['sim/planted.test.ts', 'fast-check'],
  ])('%s may import %s', async (file, source) => {
    expect(await brokenRules(file, `import { x } from '${source}';\nx();`)).toEqual([]);
  });

  test.each([
    ['cli/planted.test.ts', '../scenarios/generate/generate-run.ts'],
    ['cli/testing/planted.ts', '../../scenarios/runs/generate/generate-run.ts'],
    ['gates/planted.test.ts', '../scenarios/generate/generate-run.ts'],
    ['reports/terminal/planted.test.ts', '../../scenarios/runs/generate/generate-run.ts'],
  ])('%s, too, may not import %s', async (file, source) => {
    const code = `import { x } from '${source}';\nx();`;
    expect(await brokenRules(file, code)).toEqual(['no-restricted-imports']);
    expect(await brokenRules(file, code.replace('generate/generate', 'generate/testing/generate'))).toEqual(
      [],
    );
  });

  test.each([
    ['extensions/check/record/planted.ts', '../../programs/api/sandbox.ts', []],
    ['extensions/check/planted.ts', '../programs/runtime/program.ts', ['no-restricted-imports']],
    ['extensions/check/agent/planted.ts', '../../programs/api/redis.ts', ['no-restricted-imports']],
  ])('an import in %s of %s breaks %j', async (file, source, rules) => {
    expect(await brokenRules(file, `import { x } from '${source}';\nx();`)).toEqual(rules);
  });

  test('an import must name its module with a string literal', async () => {
    expect(await brokenRules('cli/planted.ts', 'const f = (name: string) => import(name);\nf;')).toContain(
      'lockstep/allowed-imports',
    );
  });
});

describe.concurrent('the layers of sim', () => {
  test.each([
    ['sim/world/state/planted.ts', '../../primitives/plan/fault-plan.ts', []],
    ['sim/world/state/planted.ts', './link.ts', []],
    ['sim/primitives/plan/planted.ts', '../../world/state/link.ts', ['lockstep/layers']],
    ['sim/world/state/planted.ts', '../world.ts', ['lockstep/layers']],
    ['sim/system/planted.ts', '../index.ts', ['lockstep/layers']],
    ['sim/unlisted/planted.ts', '../primitives/plan/fault-plan.ts', ['lockstep/layers']],
  ])('%s importing a type from %s breaks %j', async (file, source, broken) => {
    expect(await brokenRules(file, `export type { X } from '${source}';`)).toEqual(broken);
  });
});

describe.concurrent('files and folders are named for their concept', () => {
  test.each([
    'core/utils.ts',
    'core/helpers/log.ts',
    'cli/common/x.ts',
    'reports/misc.ts',
    'core/log-util.ts',
    'sim/testing/helper.ts',
    'core/LogIndex.ts',
  ])('%s is rejected', async (file) => {
    expect(await brokenRules(file, 'const x = 1;\nx.toFixed();')).toEqual(['lockstep/file-names']);
  });

  test.each([
    'core/raft/log-index.ts',
    'cli/launch.mjs',
    '.ci/determinism.mjs',
    'sim/commonality.ts',
    'sim/x.test.ts',
  ])('%s is accepted', async (file) => {
    expect(await brokenRules(file, 'const x = 1;\nx.toFixed();')).toEqual([]);
  });
});

describe.concurrent('doc comments on exports', () => {
  test.each([
    'export function f(): void {}',
    'export const x = 1;',
    'export class C {}',
    'export interface I { readonly a: 1 }',
    'export type T = 1;',
    '// the answer\nexport const x = 1;',
    '/* the answer */\nexport const x = 1;',
    '/** */\nexport const x = 1;',
    '/** The answer. */\nconst y = 1;\nexport const x = y;',
    'export default 1;',
    '/** The kinds. */\nexport const a = 1;\n\nexport const b = 2;',
    '/** The kinds. */\nexport const a = 1;\nexport function f(): void {}',
    'export const a = 1;\nexport const b = 2;',
  ])('%s lacks a doc comment', async (code) => {
    expect(await brokenRules('core/planted.ts', code)).toContain('lockstep/exported-doc');
  });

  test.each([
    '/** Does nothing. */\nexport function f(): void {}',
    '/** The answer. */\nexport const x = 1;',
    "export { x } from './log.ts';",
    "export * from './log.ts';",
    '/** The kinds. */\nexport const a = 1;\nexport const b = 2;\nexport const c = 3;',
    '/** Of either. */\nexport function f(x: 1): 1;\nexport function f(x: 2): 2;\nexport function f(x: 1 | 2): 1 | 2 {\n  return x;\n}',
  ])('%s needs no further comment', async (code) => {
    expect(await brokenRules('core/planted.ts', code)).not.toContain('lockstep/exported-doc');
  });
});

describe.concurrent('in all files', () => {
  test.each([
    ['any', 'typescript/no-explicit-any', 'const f = (x: any) => x;\nf;'],
    [
      'a claim that something is there',
      'typescript/no-non-null-assertion',
      'const f = (x?: string) => x!.length;\nf;',
    ],
    [
      'a cast through unknown',
      'no-restricted-syntax',
      'const f = (x: string) => x as unknown as number;\nf;',
    ],
    ['silencing the compiler', 'typescript/ban-ts-comment', '// @ts-ignore\nconst x = 1;\nx;'],
    ['a note to come back', 'no-warning-comments', '// TODO: more\nconst x = 1;\nx;'],
    [
      'a result whose type is left open',
      'typescript/explicit-module-boundary-types',
      'export const f = (x: number) => x;',
    ],
    ['an unused variable', 'no-unused-vars', 'const x = 1;'],
    ['a variable that never varies', 'prefer-const', 'let x = 1;\nx;'],
    ['a file of many concepts', 'max-lines', 'f();\n'.repeat(501)],
    [
      'a condition that is always the same',
      'no-constant-binary-expression',
      'const f = (x: number) => ({}) === x;\nf;',
    ],
    ['loose equality', 'eqeqeq', 'const f = (x: unknown) => x == 1;\nf;'],
  ])('lint forbids %s', async (_, rule, code) => {
    expect(await brokenRules('cli/planted.ts', code)).toContain(rule);
  });

  test.each([
    'fc.assert(fc.property(fc.nat(), holds));',
    'fc.assert(fc.property(fc.nat(), holds), { numRuns: 10 });',
    'await fc.assert(fc.property(fc.nat(), holds), {});',
    'fc.check(fc.property(fc.record({ seed: fc.nat() }), holds), { examples: [[{ seed: 1 }]] });',
    'fc.sample(fc.nat(), 10);',
    'fc.statistics(fc.nat(), String);',
  ])('%s lacks a seed', async (code) => {
    expect(await brokenRules('sim/planted.test.ts', code)).toEqual(['no-restricted-syntax']);
  });

  test.each([
    'fc.assert(fc.property(fc.nat(), holds), { seed: 1 });',
    'await fc.assert(fc.property(fc.nat(), holds), { numRuns: 10, seed: 1 });',
    'const seed = 1;\nfc.sample(fc.nat(), { seed });',
    'fc.statistics(fc.nat(), String, { seed: 1 });',
  ])('%s has its seed', async (code) => {
    expect(await brokenRules('sim/planted.test.ts', code)).toEqual([]);
  });

  test.each([
    'expect([code, stderr]).toEqual([0, ""]);',
    'expect([first(), ...others], "seed 1").toMatchObject(expected);',
    'expect([crashes, pauses]).not.toContain(0);',
  ])('%s has unnamed results', async (code) => {
    expect(await brokenRules('sim/planted.test.ts', code)).toEqual(['lockstep/named-results']);
  });

  test.each([
    'expect({ code, stderr }).toEqual({ code: 0, stderr: "" });',
    'expect([parse(text)]).toEqual(parseAll(text));',
    'expect([...before, ...after]).toEqual(whole);',
    'expect([1, 2].map(double)).toEqual([2, 4]);',
    'expect([0, 1]).toContain(code);',
    'expect(sum([1, 2])).toBe(3);',
    'sum([1, 2]);',
  ])('%s has no unnamed results', async (code) => {
    expect(await brokenRules('sim/planted.test.ts', code)).toEqual([]);
  });

  test('a comment cannot switch a rule off', async () => {
    const code = '/* eslint-disable */\nexport const at = Date.now(); // eslint-disable-line';
    expect(await brokenRules('sim/planted.ts', code)).toContain('no-restricted-globals');
  });

  test.each([
    '/* oxlint-disable */\nDate.now();',
    'Date.now(); // oxlint-disable-line',
    'Date.now(); /* oxlint-disable-line */ String(1);\nString(2);',
    'Date.now(); // oxlint-disable-line\nString(1);',
    '/* oxlint-disable-line */ Date.now();',
    'String(1);\n// oxlint-disable-next-line\nDate.now();',
    'String(1);\n// oxlint-disable no-restricted-globals\nDate.now();',
  ])('lint forbids the directive in %j', async (code) => {
    expect(await brokenRules('sim/planted.ts', code)).toContain('lockstep/no-inline-config');
  });

  test.each([
    ['a promise left to itself', 'no-floating-promises', 'Promise.resolve(1);'],
    [
      'a promise where a truth is asked for',
      'no-misused-promises',
      'const f = (p: Promise<number>) => (p ? 1 : 2);\nf;',
    ],
    [
      'a switch that forgets a case',
      'switch-exhaustiveness-check',
      "const f = (x: 'a' | 'b') => {\n  switch (x) {\n    case 'a':\n      return 1;\n    default:\n      return 2;\n  }\n};\nf;",
    ],
    [
      'a type imported as a value',
      'consistent-type-imports',
      "import { Micros } from './clock/micros.ts';\nconst x: Micros = 1;\nx;",
    ],
    ['what is deprecated', 'no-deprecated', "'abc'.substr(1);"],
    [
      'a field that could be readonly',
      'prefer-readonly',
      'class A {\n  private a = 1;\n  b(): number {\n    return this.a;\n  }\n}\nnew A();',
    ],
    ['an unsafe value at work', 'no-unsafe-call', "JSON.parse('x')();"],
  ])('lint forbids %s', async (_, rule, code) => {
    expect(await brokenTypedRules('sim/planted.ts', code)).toContain(`typescript/${rule}`);
  });
});

describe.concurrent('generic code must not use the vocabulary of the built-in system', () => {
  test.each([
    ['sim/planted.ts', "const text = 'the leader is down';\nString(text);"],
    ['sim/consensus/planted.ts', "const text = 'the controller is down';\nString(text);"],
    ['sim/planted.ts', "export { Leaders } from './world/run.ts';"],
    ['reports/planted.ts', 'const ofVoters = 1;\nString(ofVoters);'],
    ['cli/commands/run/planted.ts', 'const text = `${1} controllers`;\nString(text);'],
    ['gates/planted.ts', "const text = 'cut ctrl3 off';\nString(text);"],
  ])('in %s: %s', async (file, source) => {
    expect(new Set(await brokenRules(file, source))).toEqual(new Set(['no-restricted-syntax']));
  });

  test('except in commands that concern only that system', async () => {
    expect(await brokenRules('cli/compare/planted.ts', "const text = 'the leader';\nString(text);")).toEqual(
      [],
    );
  });
});

test.concurrent.each([
  ['runner/planted.test.ts', ['no-restricted-imports']],
  ['core/planted.test.ts', ['no-restricted-imports']],
  ['runner/planted.slow.test.ts', []],
])('of the tests of the centre, only slow and long ones may import an extension: %s', async (file, rules) => {
  expect(await brokenRules(file, "import '../extensions/live/index.ts';")).toEqual(rules);
});

test.concurrent.each([
  ['runner/testing/planted.ts', '../../extensions/live/index.ts'],
  ['cli/planted.mjs', '../extensions/live/index.ts'],
  ['runner/planted.test.ts', '../exports/index.ts'],
  ['gates/planted.ts', '../exports/raft.ts'],
  ['cli/planted.ts', './extension-list.ts'],
])('%s may not reach an extension through %s', async (file, source) => {
  expect(await brokenRules(file, `import '${source}';`)).toEqual(['no-restricted-imports']);
});

describe.concurrent('imports form no cycle', () => {
  /**
   * Returns the rules that are broken by the first of two files that import a value or a type from each
   * other.
   */
  async function brokenByCycle(folder: string, kind: 'value' | 'type'): Promise<string[]> {
    const source = (other: string): string =>
      kind === 'value' ? `export { x } from './${other}.ts';` : `export type { X } from './${other}.ts';`;
    const [first] = await Promise.all([
      brokenRules(`${folder}/${kind}-a.ts`, source(`${kind}-b`)),
      brokenRules(`${folder}/${kind}-b.ts`, source(`${kind}-a`)),
    ]);
    return first;
  }

  test.each(['core', 'sim', 'extensions/programs', 'gates', 'dev/bench'])(
    'at run time in %s',
    async (folder) => {
      expect(await brokenByCycle(folder, 'value')).toEqual(['import/no-cycle']);
    },
  );

  test('of types in core, although type cycles are allowed in programs', async () => {
    const broken = await Promise.all(
      ['core', 'extensions/programs'].map((folder) => brokenByCycle(folder, 'type')),
    );
    expect(broken).toEqual([['import/no-cycle'], []]);
  });

  test.each([
    ['extensions/programs/os/tcp/planted.ts', '../../node/net/socket.ts'],
    ['extensions/programs/node/net/planted.ts', '../../properties/clues.ts'],
  ])('between the layers of programs: %s may not import %s', async (file, source) => {
    expect(await brokenRules(file, `export { x } from '${source}';`)).toEqual(['no-restricted-imports']);
  });
});

describe.concurrent('the simulated machine', () => {
  const USES = [
    "import { join } from 'node:path';\njoin('a');",
    "import { constants } from 'node:fs';\nObject.keys(constants);",
    "import { pathToFileURL as urlOf } from 'node:url';\nurlOf('/');",
    "import system from 'node:os';\nObject.keys(system.constants);",
    "import * as util from 'node:util';\nconst { getSystemErrorName } = util;\ngetSystemErrorName(-1);",
  ];

  test.each(USES)('may not take from the host: %s', async (code) => {
    expect(await brokenRules('extensions/programs/node/planted.ts', code)).toEqual([
      'lockstep/linux-machine',
    ]);
  });

  test.each(USES)('leaves the host to the runner: %s', async (code) => {
    expect(await brokenRules('runner/planted.ts', code)).toEqual([]);
  });
});

describe.concurrent('imports of the specifications of the documented properties', () => {
  const file = 'scenarios/properties/documented/planted.ts';

  test.each([
    ['ControllerState', '../../../core/controller/index.ts'],
    ['View', '../cluster.ts'],
    ['Observer', '../observer/observer.ts'],
    ['ClusterTypes', '../../raft-cluster/types.ts'],
  ])('may not name %s from %s', async (name, source) => {
    const code = `import type { ${name} } from '${source}';\nconst x: ${name} = 1;\nx;`;
    expect(await brokenRules(file, code)).toContain('no-restricted-imports');
  });

  test('may name the type of an output', async () => {
    const code =
      "import type { ListedController } from '../../../core/controller/index.ts';\nconst x: ListedController = 1;\nx;";
    expect(await brokenRules(file, code)).not.toContain('no-restricted-imports');
  });
});
