import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { withSlashes } from '../../../../reports/paths.ts';

const FOLDER = join(import.meta.dirname, 'overlay');

it('the generated module holds the Go sources of the overlay', async () => {
  const entries = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.go'))
    .map(withSlashes)
    .sort()
    .map((file) => `  '${file}': ${JSON.stringify(readFileSync(join(FOLDER, file), 'utf8'))},\n`);

  await expect(`// prettier-ignore
/**
 * The files of \`overlay/\`, as a module that the package and the bundle can hold. After a change there, renew it with
 * \`npx vitest run extensions/programs/go/compile/overlay.test.ts --update\`.
 */
export const OVERLAY_SOURCES = {
${entries.join('')}};
`).toMatchFileSnapshot('overlay.generated.ts');
});
