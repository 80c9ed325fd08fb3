import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';

/*
 * The installation folder: the first argument, or build/compatibility. This script copies the library
 * programs there and installs their packages, which the project itself does not need.
 */
const folder = resolve(process.argv[2] ?? 'build/compatibility');
mkdirSync(folder, { recursive: true });
cpSync(import.meta.dirname, folder, { recursive: true });
execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd: folder, stdio: 'inherit' });

// `prisma generate` would first download an engine for migrations, which nothing here needs.
const require = createRequire(join(folder, 'package.json'));
const { getGenerators } = require('@prisma/internals');
const { PrismaClientTsGenerator } = require('@prisma/client-generator-ts');
const [generator] = await getGenerators({
  schemaPath: join(folder, 'items.prisma'),
  registry: { 'prisma-client': { type: 'in-process', generator: new PrismaClientTsGenerator({}) } },
  skipDownload: true,
  cliCommand: 'generate',
});
await generator.generate();
generator.stop();
