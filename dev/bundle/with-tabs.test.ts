import { expect, it } from 'vitest';
import { withTabs } from './with-tabs.mjs';

it('indents code with tabs', async () => {
  expect(await withTabs('if (a) {\n    if (b)\n        c();\n}\n')).toBe('if (a) {\n\tif (b)\n\t\tc();\n}\n');
});

it('leaves the spaces of literals alone', async () => {
  const code = 'export const a = [`\n    ${1}\n    `, "    ", /    /];\n';
  expect(await withTabs(code)).toBe(code);
});
