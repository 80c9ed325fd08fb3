import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { affectedBy } from '../../.ci/affected.mjs';

const FILES = {
  'cli/main.ts': "import '../core/step.ts';",
  'core/step.ts': '',
  'core/step.test.ts': "import './step.ts';",
  'core/README.md': '',
  'exports/raft.ts': "export * from '../core/step.ts';",
  'dev/a/a.long.test.ts': `import { b } from '../b/b.ts';
import type { T } from '../b/types.ts';
// See 'dev/b/mentioned.ts'.
run('examples/lock.ts', \`dev/servers/\${name}.mjs\`);`,
  'dev/a/testing/fixture.sql': '',
  'dev/b/b.ts': "await import('./lazy.ts');",
  'dev/b/lazy.ts': '',
  'dev/b/types.ts': '',
  'dev/b/mentioned.ts': '',
  'dev/c/c.long.test.ts': "import 'lockstep/raft';",
  'dev/servers/redis.mjs': '',
  'examples/lock.ts': '',
  'extensions/go/main.go': '',
};
const JOBS = [
  { name: 'a', commands: ['vitest run dev/a/a.long.test.ts'], inputs: [] },
  { name: 'c', commands: ['vitest run dev/c/c.long.test.ts'], inputs: [] },
  { name: 'd', commands: [], inputs: ['extensions/go', '.md'] },
];

const root = mkdtempSync(join(tmpdir(), 'lockstep-affected-'));
afterAll(() => rmSync(root, { recursive: true }));
for (const [file, text] of Object.entries(FILES)) {
  mkdirSync(dirname(join(root, file)), { recursive: true });
  writeFileSync(join(root, file), text);
}
const affected = affectedBy(JOBS, { commands: ['core/step.test.ts'], inputs: [] }, Object.keys(FILES), root);

it.each([
  ['the file in its command', 'dev/a/a.long.test.ts', 'a'],
  ['a file that it imports through another', 'dev/b/lazy.ts', 'a'],
  ['a file that it names', 'examples/lock.ts', 'a'],
  ['a file whose folder it names', 'dev/servers/redis.mjs', 'a'],
  ['a fixture beside its test', 'dev/a/testing/fixture.sql', 'a'],
  ['a declared folder', 'extensions/go/main.go', 'd'],
  ['a declared kind of file', 'core/README.md', 'd'],
  [
    'a part that it imports by the name of the package, and that the command only registers',
    'core/step.ts',
    'c',
  ],
  ['the command', 'cli/main.ts', 'acd'],
  ['nothing that only the gate reaches', 'core/step.test.ts', ''],
  ['an unclaimed file, which is imported only for its types', 'dev/b/types.ts', 'acd'],
  ['an unclaimed file, which only a comment names', 'dev/b/mentioned.ts', 'acd'],
])('a job is affected by %s', (_title, file, names) => {
  expect(
    affected([file])
      .map(({ name }) => name)
      .join(''),
  ).toBe(names);
});
