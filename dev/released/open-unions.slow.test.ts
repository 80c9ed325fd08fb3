import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { inRepository } from '../../extensions/live/testing/repository.ts';
import { withOpenUnions } from './open-unions.mjs';

const CRASH = `{ kind: 'crash'; node: string }`;
const PAUSE = `{ kind: 'pause'; for: number }`;
const MUTE = `{ kind: 'mute'; node: string }`;

/** An API that only hands the union to its users, in a result and to a callback. */
const apiWith = (variants: readonly string[]): string => `
type Fault = ${variants.join(' | ')};
export declare function run(onFault: (fault: Fault) => void): { faults: Fault[]; kinds: Fault['kind'][] };
export type { Fault };`;

const CASES = [
  { change: 'none', variants: [CRASH, PAUSE], fits: true },
  { change: 'new-variant', variants: [CRASH, PAUSE, MUTE], fits: true },
  { change: 'removed-variant', variants: [CRASH], fits: false },
  { change: 'renamed-variant', variants: [CRASH, `{ kind: 'stall'; for: number }`], fits: false },
  { change: 'changed-field', variants: [CRASH, `{ kind: 'pause'; for: string }`, MUTE], fits: false },
  { change: 'removed-field', variants: [`{ kind: 'crash' }`, PAUSE], fits: false },
  { change: 'second-form-of-a-kind', variants: [CRASH, PAUSE, `{ kind: 'pause' }`], fits: false },
];

const directory = mkdtempSync(join(tmpdir(), 'lockstep-unions-'));
let errors: string[];

beforeAll(() => {
  for (const { change, variants } of CASES) {
    const folder = join(directory, change);
    const released = apiWith([CRASH, PAUSE]);
    const files = {
      'today.ts': apiWith(variants),
      'declarations.d.ts': released,
      'declarations.open.d.ts': withOpenUnions(released, folder, { Fault: join(folder, 'today.ts') }),
      'api.ts': `import * as today from './today.ts';
        import type * as released from './declarations.d.ts';
        today satisfies typeof released;`,
    };
    mkdirSync(folder);
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  }
  const configuration = {
    extends: inRepository('dev/tsconfig/examples.json'),
    compilerOptions: { types: [], rootDir: '/', composite: false, noEmit: true, tsBuildInfoFile: null },
    include: ['*/api.ts'],
  };
  writeFileSync(join(directory, 'tsconfig.json'), JSON.stringify(configuration));
  const { stdout } = spawnSync(inRepository('node_modules/.bin/tsc'), { cwd: directory, encoding: 'utf8' });
  errors = stdout.split('\n').filter((line) => line.includes('error TS'));
});

afterAll(() => {
  rmSync(directory, { recursive: true });
});

it.each(CASES)('after the change $change, the API fits the release: $fits', ({ change, fits }) => {
  const own = errors.filter((line) => line.startsWith(`${change}/`));
  expect(own, errors.join('\n')).toEqual(fits ? [] : [expect.stringContaining('does not satisfy')]);
});

it('refuses declarations that lack a union', () => {
  expect(() => withOpenUnions('type Faults = 1;', directory, { Fault: 'today.ts' })).toThrow('no type Fault');
});
