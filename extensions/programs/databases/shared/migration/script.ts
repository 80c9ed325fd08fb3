import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Duplex } from 'node:stream';
import { pathToFileURL } from 'node:url';
import type { BuildFailure, Plugin } from 'esbuild';
import { ProjectTypes } from '../../../runtime/modules/compile/declared-types.ts';
import { inlineTypeAliases } from '../../../runtime/modules/compile/type-aliases.ts';
import { stripTypes } from '../../../runtime/modules/compile/transpile.ts';
import { decoratorHelpers } from '../../../runtime/modules/legacy-decorators.ts';
import { Resolver, TYPESCRIPT_FILE } from '../../../runtime/modules/resolver.ts';
import { sourceMapOf } from '../../../runtime/modules/source-maps.ts';
import { inlineSourceMap } from '../../../../../platform/source/inline-source-map.ts';
import { ProgramError } from '../../../../../platform/programs/program-error.ts';
import type { SandboxLaunch } from './sandbox.ts';

/*
 * Prepares a user's migration script to run in a real Node process, outside the simulation. Its code is
 * compiled at two times:
 *
 * 1. Before the process starts, `bundleScript` bundles the script and the modules that it imports statically.
 * 2. While the process runs, it may load further TypeScript files by computed names, which no bundler can
 *    follow. `HOOKS` (in that process) requests each such file, and `serve` (in Lockstep's process) compiles it.
 *
 * `scriptLaunch` returns the command line that connects the two sides.
 */

/** The properties of `import.meta` that hold a file's location. */
const LOCATION = ['url', 'filename', 'dirname'] as const;
/**
 * Replaces the location variables of ESM and CommonJS, which a script may mix, with constants that `sources`
 * declares in each file. Otherwise every bundled file would see the location of the bundle.
 */
const DEFINED = {
  ...Object.fromEntries(LOCATION.map((name) => [`import.meta.${name}`, `lockstep_${name}`])),
  __filename: 'lockstep_filename',
  __dirname: 'lockstep_dirname',
};

/** The first line of ESM output. It defines `require`, which bundled CommonJS code needs. */
const REQUIRE =
  "import { createRequire as lockstep_r } from 'node:module'; const require = lockstep_r(import.meta.url);";

/**
 * Compiles a file with the loader's compiler, because esbuild emits no decorator metadata. Returns null if
 * the file needs none.
 */
function withMetadata(path: string, text: string, resolver: Resolver): string | null {
  const options = TYPESCRIPT_FILE.test(path) && text.includes('@') ? resolver.compilerOptions(path) : {};
  if (options.emitDecoratorMetadata !== true) return null;
  const types = new ProjectTypes({
    resolve(specifier, importer) {
      const found = resolver.resolve(importer, specifier, 'import', true);
      return typeof found === 'string' && TYPESCRIPT_FILE.test(found) ? found : null;
    },
    read: (file) => readFileSync(file, 'utf8'),
  });
  const stripped = stripTypes(
    inlineTypeAliases(path, text, options, types),
    path.endsWith('x') ? 'tsx' : 'ts',
    options,
  );
  if (stripped === null) return null;
  const map = JSON.stringify(sourceMapOf(path, text, stripped.sourceMap));
  return `const babelHelpers = lockstep_helpers(); ${stripped.code}
function lockstep_helpers() { return (${decoratorHelpers.toString()})(() => Reflect); }${inlineSourceMap(map)}`;
}

/**
 * Returns an esbuild plugin that adds decorator metadata to each file, and gives it its own
 * `import.meta.url`, `__filename` and `__dirname`.
 */
function sources(): Plugin {
  const resolver = new Resolver();
  return {
    name: 'sources',
    setup(build) {
      build.onLoad({ filter: /\.[cm]?[jt]sx?$/ }, ({ path }) => {
        const location = { url: pathToFileURL(path).href, filename: path, dirname: dirname(path) };
        const variables = LOCATION.map(
          (name) => `const lockstep_${name} = ${JSON.stringify(location[name])};`,
        );
        const text = readFileSync(path, 'utf8').replace(/^\uFEFF?#!/, '//');
        // The variables go on the first line, so that line numbers are preserved.
        return {
          contents: `${variables.join(' ')} ${withMetadata(path, text, resolver) ?? text}`,
          loader: 'default',
        };
      });
    },
  };
}

/** Marks the calls of `build.resolve` that `separateFiles` makes itself, which would otherwise recurse. */
const RESOLVING = Symbol('resolving');

/** An esbuild plugin that keeps imported modules external, under paths that Node can resolve. */
const separateFiles: Plugin = {
  name: 'separate-files',
  setup(build) {
    build.onResolve({ filter: /./ }, async ({ path, kind, importer, resolveDir, pluginData }) => {
      if (kind === 'entry-point' || pluginData === RESOLVING) return undefined;
      const found = await build.resolve(path, { kind, importer, resolveDir, pluginData: RESOLVING });
      if (found.errors.length > 0 || found.external) return { path, external: true };
      return found.path.endsWith('.json') ? undefined : { path: found.path, external: true };
    });
  },
};

/**
 * Compiles a file with esbuild, and returns the code with an inline source map. Imported files are bundled
 * unless a plugin keeps them external. Nothing is written to disk.
 */
async function compile(file: string, format: 'esm' | 'cjs', plugins: readonly Plugin[]): Promise<string> {
  const { build } = await import('esbuild');
  const { outputFiles } = await build({
    entryPoints: [file],
    absWorkingDir: dirname(file),
    write: false,
    bundle: true,
    packages: 'external',
    platform: 'node',
    format,
    target: 'node26',
    sourcemap: 'inline',
    define: DEFINED,
    banner: { js: format === 'esm' ? REQUIRE : '' },
    // The source map names files relative to this one.
    outfile: join(dirname(file), 'migration.mjs'),
    plugins: [sources(), ...plugins],
    logLevel: 'silent',
  }).catch((failure: Partial<BuildFailure>) => {
    const [first] = failure.errors ?? [];
    if (first === undefined) throw failure as Error;
    const { location, text } = first;
    if (location === null) throw new ProgramError(text, { file });
    throw new ProgramError(text, { file: join(dirname(file), location.file), line: location.line });
  });
  return outputFiles[0]?.text ?? '';
}

/**
 * Bundles a migration script and its own modules into one ES module. Packages stay external.
 *
 * @throws {ProgramError} if the script does not compile
 */
export function bundleScript(file: string): Promise<string> {
  return compile(file, 'esm', []);
}

/**
 * The source of a module that runs in the script's process. It has Lockstep compile the TypeScript files that
 * are loaded by computed names, as with TypeORM's globs.
 *
 * It talks to Lockstep over file descriptor 3, which the sandbox opens.
 * A request is one line of JSON, `{ file, format }`. The process then blocks until it has read the response,
 * `{ code }` or `{ error }`, up to its newline (byte 10).
 */
const HOOKS = `
import { readSync, writeSync } from 'node:fs';
import { createRequire, registerHooks } from 'node:module';
import { fileURLToPath } from 'node:url';

function compiled(file, format) {
  writeSync(3, JSON.stringify({ file, format }) + '\\n');
  const chunks = [];
  while (chunks.at(-1)?.at(-1) !== 10) {
    const chunk = Buffer.alloc(65536);
    const length = readSync(3, chunk);
    if (length === 0) throw new Error('Lockstep has ended');
    chunks.push(chunk.subarray(0, length));
  }
  const { code, error } = JSON.parse(Buffer.concat(chunks));
  if (error !== undefined) throw new SyntaxError(error);
  return code;
}

function load(url, context, next) {
  if (!/^file:.*\\.m?tsx?$/.test(url)) return next(url, context);
  return { format: 'module', source: compiled(fileURLToPath(url), 'esm'), shortCircuit: true };
}

export function install() {
  for (const extension of ['.ts', '.cts', '.tsx'])
    createRequire(import.meta.url).extensions[extension] = (module, file) =>
      module._compile(compiled(file, 'cjs'), file);
  registerHooks({ load });
}
`;

/** Responds to the compile requests that `HOOKS` sends. */
function serve(channel: Duplex): void {
  // The script's process may exit or be killed at any time, which breaks the pipe.
  channel.on('error', () => {});
  createInterface({ input: channel })
    .on('error', () => {})
    .on('line', (line) => {
      const { file, format } = JSON.parse(line) as { readonly file: string; readonly format: 'esm' | 'cjs' };
      void compile(file, format, [separateFiles])
        .then(
          (code) => ({ code }),
          (error: Partial<ProgramError>) => ({
            error: `${file}:${error.position?.line ?? 1}: ${error.message}`,
          }),
        )
        .then((response) => channel.write(`${JSON.stringify(response)}\n`));
    });
}

/** Writes the loader hooks to the temporary `folder`, and returns the launch options for a bundled script. */
export function scriptLaunch(bundle: string, folder: string): Pick<SandboxLaunch, 'argv' | 'serve'> {
  const [hooks, start] = [join(folder, 'hooks.mjs'), join(folder, 'start.mjs')];
  writeFileSync(hooks, HOOKS);
  // `child_process.fork` passes `process.execArgv` on, but not descriptor 3, so the hooks would fail in
  // a child. `execArgv.pop()` removes the `--import` flag, which must therefore be the last flag in `argv`.
  writeFileSync(start, "import { install } from './hooks.mjs'; process.execArgv.pop(); install();");
  return {
    argv: [process.execPath, '--enable-source-maps', `--import=${pathToFileURL(start).href}`, bundle],
    serve,
  };
}
