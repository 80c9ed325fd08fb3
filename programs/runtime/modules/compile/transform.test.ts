import { expect, it } from 'vitest';
import { transform } from './transform.ts';
import type { TransformSettings } from './transform.ts';

const PACKAGE_FILE: TransformSettings = {
  language: 'js',
  type: 'detect',
  emitsCommonJs: false,
  isOwn: false,
  compilerOptions: {},
};

const isSloppy = (code: string): boolean | undefined => transform(code, PACKAGE_FILE, 'quick')?.isSloppy;

it.each([
  ['at the start', `'use strict';`, false],
  ['after comments', `#!/usr/bin/env node\n/* a */ // b\n"use strict"\nrun();`, false],
  ['after a long licence', `${'// A line of the licence.\n'.repeat(500)}'use strict';`, false],
  ['in a line comment', `// 'use strict';\nrun();`, true],
  ['after a statement between two comments', `/* a */ run(); /* b */ 'use strict';`, true],
  ['in an expression', `'use strict'.length;`, true],
])('detects whether a file is in strict mode, with "use strict" %s', (_where, code, expected) => {
  expect(isSloppy(code)).toBe(expected);
});

it('the check for "use strict" does not take exponential time on a file that starts with many comments', () => {
  const banner = `${'/'.repeat(80)}\n//   indented   \n`.repeat(20);
  expect(isSloppy(`${banner}run();`)).toBe(true);
});
