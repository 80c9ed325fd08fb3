import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { migrationCode, runMigration } from './migration.ts';

const nowhere = { port: 1, password: '' };

it('runs what is written for CommonJS, and names the line of a mistake', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-migration-'));
  const write = (name: string, text: string): string => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  const missing = 'readFileSync(`${__dirname}/none.sql`);';
  try {
    const old = write(
      'old.cjs',
      `const { readFileSync } = require('node:fs');\nrequire('./tables.cjs');\n${missing}`,
    );
    write(
      'tables.cjs',
      "if (require('node:path').basename(__filename) !== 'tables.cjs') throw new Error(__filename);",
    );
    const mixed = write('mixed.ts', `import { readFileSync } from 'node:fs';\n\n${missing}`);
    for (const file of [old, mixed]) {
      await expect(runMigration(file, nowhere)).rejects.toThrow(`open '${folder}/none.sql'`);
      await expect(runMigration(file, nowhere)).rejects.toThrow(`${file}:3:1`);
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
});

it('lets each file of a migration find what lies beside it', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-migration-'));
  try {
    mkdirSync(join(folder, 'tables'));
    const text = (name: string): string => `export const ${name}: string = import.meta.url;`;
    writeFileSync(join(folder, 'tables/items.ts'), `#!/usr/bin/env node\n${text('items')}`);
    writeFileSync(
      join(folder, 'migrate.ts'),
      `import { items } from './tables/items.ts';\n${text('own')}\nconsole.log(items, own);`,
    );
    writeFileSync(join(folder, 'whole.mjs'), await migrationCode(join(folder, 'migrate.ts')));
    const said = execFileSync(process.execPath, [join(folder, 'whole.mjs')], { encoding: 'utf8' });
    expect(said).toBe(`file://${folder}/tables/items.ts file://${folder}/migrate.ts\n`);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
