import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { resolveMigration } from './migration.ts';
import type { Migration } from './migration.ts';
import { runMigration } from './run-migration.ts';

const root = mkdtempSync(join(tmpdir(), 'lockstep-migration-'));
afterAll(() => rmSync(root, { recursive: true }));

function project(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(root, 'p'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

/** The database stays empty, so the error has the script's output. */
async function outputOf(folder: string, file: string): Promise<string> {
  const target = { folder: root, variables: () => ({}), accept() {}, finish: () => Promise.resolve(false) };
  return runMigration((await resolveMigration(file, folder)) as Migration, target).catch(String);
}

it('runs CommonJS and mixed modules, and names the line of an error', async () => {
  const missing = 'readFileSync(`${__dirname}/none.sql`);';
  const folder = project({
    'old.cjs': `const { readFileSync } = require('node:fs');\nrequire('./tables.cjs');\n${missing}`,
    'tables.cjs':
      "if (require('node:path').basename(__filename) !== 'tables.cjs') throw new Error(__filename);",
    'mixed.ts': `import { readFileSync } from 'node:fs';\n\n${missing}`,
  });
  for (const file of ['old.cjs', 'mixed.ts']) {
    const output = await outputOf(folder, file);
    expect(output).toContain(`open '${folder}/none.sql'`);
    expect(output).toContain(`${folder}/${file}:3:1`);
  }
});

it('gives each file of a bundled migration script its own import.meta.url', async () => {
  const text = (name: string): string => `export const ${name}: string = import.meta.url;`;
  const folder = project({
    'tables/items.ts': `#!/usr/bin/env node\n${text('items')}`,
    'migrate.ts': `import { items } from './tables/items.ts';\n${text('own')}\nconsole.log(items, own);`,
  });
  expect(await outputOf(folder, 'migrate.ts')).toContain(
    `\nfile://${folder}/tables/items.ts file://${folder}/migrate.ts`,
  );
});

it.each(['require', 'await import'])(
  'compiles a TypeScript file that a migration script loads with %s and a computed path',
  async (load) => {
    const folder = project({
      'tsconfig.json': JSON.stringify({
        compilerOptions: {
          experimentalDecorators: true,
          emitDecoratorMetadata: true,
          paths: { '@/*': ['./*'] },
        },
      }),
      'owner.ts': 'export class Owner {}',
      'item.ts': `import { Owner } from '@/owner';
      const Column = (): PropertyDecorator => () => {};
      export class Item {
        @Column() owner!: Owner;
      }`,
      'migrate.ts': `let type;
      Object.assign(Reflect, { metadata: (_key: string, value: unknown) => void (type = value) });
      const file = (name: string) => require('node:path').join(__dirname, name);
      ${load}(file('item.ts'));
      console.log('same class:', type === (${load}(file('owner.ts'))).Owner);`,
    });
    mkdirSync(join(folder, 'node_modules'));
    symlinkSync(resolve('node_modules/typescript6'), join(folder, 'node_modules/typescript'));
    expect(await outputOf(folder, 'migrate.ts')).toContain('same class: true');
  },
);
