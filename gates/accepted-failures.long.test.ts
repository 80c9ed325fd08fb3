import { afterAll, beforeAll, expect, it } from 'vitest';
import { LOSES, THROWS, WAITS, moduleWith } from '../runner/testing/three-bugs.ts';
import { Project } from './testing/project.ts';

const entriesOf = (...failures: string[]) => failures.map((failure) => ({ failure, reason: 'known' }));

const TESTS = `import * as fc from 'fast-check';
  import { test } from 'vitest';
  import { gate } from 'lockstep/vitest';
  import all from './all.mjs';
  import some from './some.mjs';
  gate('all accepted', all, { runs: 10 });
  gate('one accepted', some, { runs: 10, seed: 6, shrinkFor: '1s' });
  test('generated', () => {
    const spec = (seed) => {
      const { accept, ...others } = some.build(some.generate(seed));
      return others;
    };
    gate({ of: fc.constant(1), examples: [3], runs: 1, spec, accept: ${JSON.stringify(entriesOf(WAITS, LOSES))} });
  });`;

let project: Project;
let output = '';

beforeAll(() => {
  project = new Project({
    'all.mjs': moduleWith(entriesOf(LOSES, WAITS, THROWS)),
    'some.mjs': moduleWith(entriesOf(LOSES)),
    'gates.test.mjs': TESTS,
  });
  output = project.typed('npx vitest run gates.test.mjs').stdout.replace(/\s+/g, ' ');
}, 300_000);
afterAll(() => project.remove());

it('a gate accepts the signatures that the command prints, even that of a crash', () => {
  expect(output).toContain('PASSED all accepted: 10 runs, 8 runs with an accepted failure');
  expect(output).toContain(`"${THROWS}" in 2 runs (first: seed 5): known`);
});

it('a gate fails at another violation in the run of an accepted failure', () => {
  expect(output).toMatch(/VIOLATED nobody-waits .*seed 6/);
  expect(output).toContain('1 failed | 2 passed');
});

it('a gate over generated values has the option accept, and names an entry that has not occurred', () => {
  expect(output).toContain('PASSED generated: 2 runs, 1 run with an accepted failure');
  expect(output).toContain(`"${LOSES}" occurred in none of 2 runs`);
});
