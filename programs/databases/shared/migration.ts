import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { basename, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import type { BuildFailure, Plugin } from 'esbuild';
import { ProgramError } from '../../runtime/program-error.ts';

/** Where a program reaches the server in which the template is made, on the real machine. */
export interface Access {
  readonly port: number;
  readonly password: string;
}

/** A port that is free, and a password that no other user of the machine knows. */
export async function newAccess(): Promise<Access> {
  const server = createServer();
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen(0, '127.0.0.1', resolve);
  });
  const { port } = server.address() as AddressInfo;
  await new Promise((resolve) => server.close(resolve));
  return { port, password: randomBytes(16).toString('hex') };
}

/**
 * Runs a program of the user's that makes the tables: on the real machine, since it may read folders and start other programs.
 *
 * @throws {ProgramError} with what it said, if it fails
 */
export async function runMigration(file: string, { port, password }: Access): Promise<void> {
  const bundle = join(dirname(file), `.${basename(file)}.${randomBytes(6).toString('hex')}.mjs`);
  writeFileSync(bundle, await migrationCode(file));
  const [user, database, host] = ['postgres', 'postgres', '127.0.0.1'];
  const env = {
    ...process.env,
    DATABASE_URL: `postgres://${user}:${password}@${host}:${port}/${database}`,
    PGHOST: host,
    PGPORT: String(port),
    PGUSER: user,
    PGPASSWORD: password,
    PGDATABASE: database,
  };
  try {
    await promisify(execFile)(process.execPath, ['--enable-source-maps', bundle], { env });
  } catch (error) {
    const { stderr = '', message } = error as Error & { readonly stderr?: string };
    const said = stderr.replaceAll(bundle, file).trim();
    throw new ProgramError(`the migration fails: ${said === '' ? message : said}`, { file });
  } finally {
    rmSync(bundle, { force: true });
  }
}

/** What a module asks for to find files beside it, or a CommonJS one, as both kinds may be one program. */
const PLACE = ['url', 'filename', 'dirname'] as const;
const PLACED = {
  ...Object.fromEntries(PLACE.map((name) => [`import.meta.${name}`, `lockstep_${name}`])),
  __filename: 'lockstep_filename',
  __dirname: 'lockstep_dirname',
};

/** With this, modules that are CommonJS find their packages. */
const REQUIRE =
  "import { createRequire as lockstep_r } from 'node:module'; const require = lockstep_r(import.meta.url);";

/** Has each file of the program know its own place: in one module, all would have the same. */
const inPlace: Plugin = {
  name: 'in-place',
  setup(build) {
    build.onLoad({ filter: /\.[cm]?[jt]sx?$/ }, ({ path }) => {
      const place = { url: pathToFileURL(path).href, filename: path, dirname: dirname(path) };
      const known = PLACE.map((name) => `const lockstep_${name} = ${JSON.stringify(place[name])};`).join(' ');
      // In the first line, so that the others keep their numbers.
      return {
        contents: `${known} ${readFileSync(path, 'utf8').replace(/^\uFEFF?#!/, '//')}`,
        loader: 'default',
      };
    });
  },
};

/** The program as one module beside its file, which finds its packages there. */
export async function migrationCode(file: string): Promise<string> {
  const { build } = await import('esbuild');
  const { outputFiles } = await build({
    entryPoints: [file],
    write: false,
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    target: 'node20.19',
    sourcemap: 'inline',
    define: PLACED,
    banner: { js: REQUIRE },
    // The source map names files as seen from here.
    outfile: join(dirname(file), 'migration.mjs'),
    plugins: [inPlace],
    logLevel: 'silent',
  }).catch((failure: Partial<BuildFailure>) => {
    const [first] = failure.errors ?? [];
    if (first === undefined) throw failure as Error;
    const { location, text } = first;
    const line = location === null ? {} : { line: location.line };
    throw new ProgramError(text, { file, ...line });
  });
  return outputFiles[0]?.text ?? '';
}
