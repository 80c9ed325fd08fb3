import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';

/**
 * The digest of a module and of what it imports from its project, packages excepted. Where only another bundler understands that,
 * it is the digest of the module's own text.
 */
export async function digestOfModule(path: string): Promise<string> {
  const file = resolve(path);
  const { build } = await import('esbuild');
  const text = await build({
    absWorkingDir: dirname(file),
    entryPoints: [basename(file)],
    write: false,
    bundle: true,
    platform: 'node',
    format: 'esm',
    packages: 'external',
    // In a checkout of Lockstep, this name would resolve to its sources.
    external: ['lockstep', 'lockstep/*'],
    legalComments: 'none',
    logLevel: 'silent',
  }).then(
    ({ outputFiles }) => outputFiles.map((each) => each.text).join(''),
    () => readFileSync(file, 'utf8'),
  );
  return createHash('sha256').update(text).digest('hex').slice(0, 16);
}
