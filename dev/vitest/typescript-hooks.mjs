import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { transformSync } from 'oxc-transform';

/*
 * Module hooks with which Node imports the sources and tests as ordinary ES modules. Vite's module runner takes
 * several times as long to load them, and turns each use of an imported name into the call of a getter.
 */

/** The sources of the package's entry points, which the examples import by the package's name. */
const ENTRY_POINTS = new Map([
  ['lockstep', '../../exports/index.ts'],
  ['lockstep/assert', '../../exports/assert.ts'],
  ['lockstep/controllers', '../../exports/controllers.ts'],
  ['lockstep/raft', '../../exports/raft.ts'],
  ['lockstep/vitest', '../../gates/index.ts'],
]);

const RELATIVE_SOURCE = /^\.\.?\/.*\.tsx?$/;

/** Matches the URL of a TypeScript file. Vitest adds a query to the URL of a test file. */
const SOURCE_URL = /^file:[^?]*\.tsx?(?:\?|$)/;

/** In watch mode, vitest's own hook must see each import, to learn which tests a change affects. */
const isWatching = process.env['VITEST_MODE'] === 'WATCH';

/** @type {import('node:module').ResolveHookSync} */
export function resolve(specifier, context, nextResolve) {
  const entryPoint = ENTRY_POINTS.get(specifier);
  if (entryPoint !== undefined) return nextResolve(new URL(entryPoint, import.meta.url).href, context);
  if (isWatching || !RELATIVE_SOURCE.test(specifier)) return nextResolve(specifier, context);
  return { url: new URL(specifier, context.parentURL).href, shortCircuit: true };
}

/** @type {import('node:module').LoadHookSync} */
export function load(url, context, nextLoad) {
  if (!SOURCE_URL.test(url)) return nextLoad(url, context);
  return { format: 'module', source: compiled(fileURLToPath(url)), shortCircuit: true };
}

/**
 * Returns a TypeScript file as JavaScript with an inline source map.
 *
 * @param {string} file
 * @throws {SyntaxError} with the position, if the file does not compile
 */
function compiled(file) {
  const { code, map, errors } = transformSync(file, readFileSync(file, 'utf8'), {
    sourcemap: true,
    typescript: { onlyRemoveTypeImports: true },
    jsx: { importSource: 'preact' },
  });
  if (errors.length > 0)
    throw new SyntaxError(errors.map(({ codeframe, message }) => codeframe ?? message).join('\n'));
  const json = Buffer.from(JSON.stringify({ ...map, sourcesContent: undefined }));
  return `${code}\n//# sourceMappingURL=data:application/json;base64,${json.toString('base64')}`;
}
