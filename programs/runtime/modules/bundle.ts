import { existsSync, readFileSync, statSync } from 'node:fs';
import { builtinModules, createRequire } from 'node:module';
import { basename, dirname, resolve } from 'node:path';
import type { BuildFailure, Plugin } from 'esbuild';
import { withFewNames } from './kept-names.ts';
import { decoratorMetadata } from './decorator-metadata.ts';
import { LATER_MODULES, asksLater, laterModules, modulesBeside } from './later-modules.ts';
import { isNoModule } from './module-ending.ts';
import { DEFINED } from './module-places.ts';
import { ProgramError } from '../program-error.ts';

/** Packages that look for native modules, which are no JavaScript. */
export const NATIVE_LOADERS: readonly string[] = [
  'bindings',
  'node-gyp-build',
  'node-gyp-build-optional-packages',
];

/** Packages in whose place Lockstep has something: they need a thread. */
export const REPLACED: readonly string[] = ['thread-stream'];

/** The modules of Node, and what Lockstep has for programs: they are asked for when the program runs. */
const PROVIDED = new RegExp(
  `^(node:.*|.*\\.node|lockstep/assert|${[...NATIVE_LOADERS, ...REPLACED, ...builtinModules].join('|')})$`,
);

const provided: Plugin = {
  name: 'provided',
  setup(build) {
    // What such a module asks for itself is left to the program's `require`.
    build.onResolve({ filter: PROVIDED }, ({ path, namespace }) =>
      namespace === 'provided' ? { path, external: true } : { path, namespace: 'provided' },
    );
    build.onLoad({ filter: /.*/, namespace: 'provided' }, ({ path }) => ({
      contents: `module.exports = require(${JSON.stringify(path)})`,
      loader: 'js',
    }));
    // One that a package has in the place of JavaScript.
    build.onLoad({ filter: /\.node$/ }, ({ path }) => ({
      contents: `module.exports = require(${JSON.stringify(basename(path))})`,
    }));
  },
};

/** Keeps a plugin from asking itself. */
const ASKED = Symbol('asked');

/** What the code asks for itself while it runs may be missing until then, as an optional package. */
const optional: Plugin = {
  name: 'optional',
  setup(build) {
    build.onResolve({ filter: /.*/ }, async ({ path, kind, pluginData, ...from }) => {
      if (pluginData === ASKED || (kind !== 'dynamic-import' && kind !== 'require-call')) return undefined;
      const { errors } = await build.resolve(path, { ...from, kind, pluginData: ASKED });
      return errors.length === 0 ? undefined : { path, external: true };
    });
  },
};

/** What `import()` refuses for its ending stays out, even where esbuild could make a module of it: the program then hears so. */
const refused: Plugin = {
  name: 'refused',
  setup(build) {
    build.onResolve({ filter: /^\.{0,2}\/.*\.\w+$/ }, ({ path, kind, resolveDir }) =>
      // `./users.service` may be short for `./users.service.ts`.
      kind === 'dynamic-import' && isNoModule(path) && existsSync(resolve(resolveDir, path))
        ? { path, external: true }
        : undefined,
    );
  },
};

/** Takes away the mark of UTF-8 that some editors write before the line that names a script's interpreter. */
function unmarked(file: string): Plugin[] {
  const text = readFileSync(file, 'utf8');
  if (!text.startsWith('\uFEFF#!')) return [];
  const setup: Plugin['setup'] = (build) => {
    build.onLoad({ filter: /\.[cm]?[jt]sx?$/ }, ({ path }) =>
      path === file ? { contents: text.slice(1), loader: 'default' } : undefined,
    );
  };
  return [{ name: 'unmarked', setup }];
}

/** The file of a program that is named as for `node`: without its ending, or by a folder with a `package.json` or an `index.js`. */
function entryOf(named: string): string {
  if (statSync(named, { throwIfNoEntry: false })?.isFile() === true) return named;
  try {
    return createRequire(named).resolve(named);
  } catch {
    throw new ProgramError('there is no such program', { file: named });
  }
}

/**
 * A program with all that it imports, as one module. `placeOf`: where a file lies on its machine. `written`: its text, if that is none of
 * the file.
 */
export async function bundleOf(
  named: string,
  placeOf?: (file: string) => string,
  written?: string,
): Promise<string> {
  const entry = { file: written === undefined ? entryOf(named) : named, written };
  const { file } = entry;
  const usual = [provided, refused, ...decoratorMetadata(file)];
  let bundle: Bundle;
  try {
    bundle = await bundledWith(entry, usual);
  } catch (error) {
    // To ask for each package takes time, and most programs have all of theirs.
    if (!(error instanceof ProgramError)) throw error;
    bundle = await bundledWith(entry, [...usual, optional]);
  }
  if (placeOf === undefined || !COMPUTED.test(bundle.text)) return bundle.text;
  const own = bundle.files.filter((each) => !each.includes('node_modules') && existsSync(each));
  const beside = modulesBeside(own.filter(asksLater));
  let files = beside.length === 0 ? [] : [...new Set([...own, ...beside])].filter((each) => each !== file);
  while (files.length > 0) {
    try {
      const later = laterModules(files, placeOf);
      return (await bundledWith(entry, [later, ...usual, optional], [LATER_MODULES])).text;
    } catch (error) {
      // One that the program never asks for may be broken.
      const broken = error instanceof ProgramError ? error.position?.file : undefined;
      if (!files.includes(broken ?? '')) break;
      files = files.filter((each) => each !== broken);
    }
  }
  return bundle.text;
}

/** Asks for a module whose name is computed. */
const COMPUTED = /\b__(?:require|dynamic)\((?!")|\bcreateRequire\b/;

interface Bundle {
  readonly text: string;
  /** The files that it was made from. */
  readonly files: readonly string[];
}

interface Entry {
  readonly file: string;
  readonly written: string | undefined;
}

async function bundledWith(
  { file, written }: Entry,
  plugins: Plugin[],
  inject: string[] = [],
): Promise<Bundle> {
  const { build } = await import('esbuild');
  const { outputFiles, metafile } = await build({
    absWorkingDir: dirname(file),
    ...(written === undefined
      ? { entryPoints: [basename(file)] }
      : { stdin: { contents: written, resolveDir: dirname(file), sourcefile: basename(file) } }),
    write: false,
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: 'node20.19',
    sourcemap: 'inline',
    sourcesContent: false,
    legalComments: 'none',
    define: DEFINED,
    inject,
    metafile: true,
    // Whatever is imported later is part of the bundle, or asked for by `require`.
    supported: { 'dynamic-import': false },
    keepNames: true,
    plugins: [...plugins, ...(written === undefined ? unmarked(file) : [])],
    logLevel: 'silent',
  }).catch((failure: Partial<BuildFailure>) => {
    const [first] = failure.errors ?? [];
    if (first === undefined) throw failure as Error;
    const { location, text } = first;
    if (location === null) throw new ProgramError(text, { file });
    const { line, column } = location;
    throw new ProgramError(text, { file: resolve(dirname(file), location.file), line, column: column + 1 });
  });
  return {
    text: withFewNames(outputFiles[0]?.text ?? '')
      .replace(LATER, '$1__given(__dynamic(')
      .replace(NEW_MODULE, '$1lockstep_commonjs($2)'),
    files: Object.keys(metafile.inputs).map((each) => resolve(dirname(file), each)),
  };
}

/** An `import()` of what is no part of the bundle. What takes its place is as long, so that nothing moves. */
const LATER = /(Promise\.resolve\(\)\.then\(\(\) => )__toESM\(__require\(/g;

/** Where a module of CommonJS begins. Its names are others if the program has variables of these. */
const NEW_MODULE = /(\(0, (\w+)\[\w+\(\2\)\[0\]\]\)\(\(\w+ = )\{ exports: \{\} \}/;

/** The last statement of a bundle: what it exports. */
const EXPORTS = /\nexport (?:default ([^;\n]+)|\{([^}]*)\});\s*(\/\/# sourceMappingURL=.*)?\s*$/;

/**
 * The module as the body of a function: it can be called any number of times, and each call has variables of its own. What it
 * exports is handed over first, since a module that awaits something goes on for long. `declarations` stand before the module;
 * `parameters`: what it is given and may give another value by way of `globalThis`.
 */
export function inFunction(bundle: string, declarations = '', parameters: readonly string[] = []): string {
  const [statement = '', whole, names = ''] = EXPORTS.exec(bundle) ?? [];
  // The line of a script that names its interpreter becomes a comment.
  const body = bundle.slice(0, bundle.length - statement.length).replace(/^#!/, '//');
  const getters = names
    .split(',')
    .map((name) => name.trim())
    .filter((name) => name !== '')
    .map((name) => {
      const [variable = '', exported = variable] = name.split(' as ');
      // Before its declaration has been reached, a variable cannot be read.
      return `get ${JSON.stringify(exported)}() { try { return ${variable}; } catch { return undefined; } }`;
    });
  const last = whole === undefined ? '' : `lockstep_exports(${whole});`;
  const first = `lockstep_exports({ ${getters.join(', ')} });`;
  const setters = parameters.map((name) => `${name}(value) { ${name} = value; }`);
  const free = setters.length === 0 ? '' : `lockstep_free({ ${setters.join(', ')} }); `;
  return `${free}return (async () => { 'use strict'; try { ${declarations} ${first} ${body}\n${last} } catch (error) { lockstep_failed(error); } })();`;
}
