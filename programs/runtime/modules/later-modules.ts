import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { dirname, extname, join } from 'node:path';
import type { Plugin } from 'esbuild';

/** A call whose argument is computed. */
const COMPUTED = /\b(?:import|require)\((?!\s*(?:'[^'\n]*'|"[^"\n]*"|`[^`$\n]*`)\s*[,)])|\bcreateRequire\(/;

/** Source files, but not tests and declarations of types. */
const SOURCE = /^(?!.*\.(?:test|spec|d)\.).*\.[cm]?[jt]sx?$/;
const SKIPPED: ReadonlySet<string> = new Set(['node_modules', 'dist', 'build', 'coverage', '.git']);
/** More are not looked through. */
const MAX_FILES = 500;

/** Whether a file of the program itself asks for modules by computed names. */
export function asksLater(file: string): boolean {
  return !file.includes('node_modules') && SOURCE.test(file) && COMPUTED.test(readFileSync(file, 'utf8'));
}

/**
 * The modules that a program may ask for by computed names, such as its plugins: the source files in the folders of those that ask,
 * and below them.
 */
export function modulesBeside(askers: readonly string[]): readonly string[] {
  const folders = new Set(askers.map((file) => dirname(file)));
  const found = new Set<string>();
  for (const folder of folders) {
    for (const entry of readdirSync(folder, { withFileTypes: true })) {
      const path = join(folder, entry.name);
      if (entry.isDirectory() && !SKIPPED.has(entry.name)) folders.add(path);
      else if (entry.isFile() && SOURCE.test(entry.name)) found.add(path);
    }
    if (found.size > MAX_FILES) return [];
  }
  return [...found].sort();
}

/** What the plugin adds to a bundle before everything else. */
export const LATER_MODULES = 'lockstep:later-modules';

/** Has modules in the bundle that run only when the program asks for them, by their places on its machine. */
export function laterModules(files: readonly string[], placeOf: (file: string) => string): Plugin {
  const entries = files.map((file) => {
    const [place, path] = [placeOf(file), file].map((text) => JSON.stringify(text));
    return `${place}: { load: () => import(${path})${isCommonJs(file) ? `, require: () => require(${path})` : ''} }`;
  });
  return {
    name: 'later-modules',
    setup(build) {
      build.onResolve({ filter: /^lockstep:later-modules$/ }, ({ path }) => ({ path, namespace: 'later' }));
      build.onLoad({ filter: /.*/, namespace: 'later' }, () => ({
        contents: `lockstep_later({ ${entries.join(', ')} });`,
        resolveDir: '/',
      }));
    },
  };
}

/** Whether Node takes a file for CommonJS, which `require` can load at once. */
function isCommonJs(file: string): boolean {
  const kind = extname(file);
  if (kind.startsWith('.c') || kind.startsWith('.m')) return kind.startsWith('.c');
  for (let folder = dirname(file); ; folder = dirname(folder)) {
    const about = join(folder, 'package.json');
    if (existsSync(about)) return !/"type"\s*:\s*"module"/.test(readFileSync(about, 'utf8'));
    if (dirname(folder) === folder) return true;
  }
}
