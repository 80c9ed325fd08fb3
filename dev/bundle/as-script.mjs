/** Patterns for the import statements and the final export statement in esbuild's output. */
const IMPORT = /^import (?:(\w+),? )?(?:\* as (\w+) |(\{[\w\s,$]*\}) )?(?:from )?("[^"]+");$/gm;
const EXPORT = /^export (?:(\{[\w\s,$]*\})|default (.*));\n$(?![^])/m;

/** The form to which esbuild lowers `import()` of a chunk. It would treat the chunk as a CommonJS module. */
const LOWERED_IMPORT = /__toESM\(__require\(("\.[^"]+")\)(?:, 1)?\)/g;

/**
 * Converts a bundled ES module into a script whose value is a function that returns the module's exports. Line
 * numbers are preserved. Unlike a CommonJS bundle, the result supports top-level await in the entry point, and
 * keeps the Node functions that it imported even if user code replaces them.
 *
 * An import copies its value once, so no source may export a variable that changes. Lint enforces that.
 *
 * @param {string} module
 * @param {import('esbuild').Metafile['outputs'][string]} output esbuild's description of the module
 * @param {boolean} isEntry
 */
export function asScript(module, { imports }, isEntry) {
  const statements = imports.filter(({ kind }) => kind === 'import-statement').length;
  let replaced = 0;
  const script = module.replace(IMPORT, (_, first, whole, names, path) => {
    replaced += 1;
    return [
      first === undefined ? '' : `var ${first} = lockstep_default(require(${path}));`,
      whole === undefined ? '' : `var ${whole} = require(${path});`,
      `var ${String(names ?? '{}').replaceAll(' as ', ': ')} = require(${path});`,
    ].join('');
  });
  if (replaced !== statements)
    throw new Error(`the bundle has ${statements} imports, and ${replaced} were found`);
  const body = script
    .replace(LOWERED_IMPORT, 'require($1)')
    .replace(EXPORT, (_, names, value) =>
      names === undefined
        ? `return { default: ${value} };\n`
        : `return ${String(names).replace(/([\w$]+) as ([\w$]+)/g, '$2: $1')};\n`,
    );
  return `(${isEntry ? 'async ' : ''}function (lockstep_import_meta, require, lockstep_default, lockstep_variant) { ${body}})\n`;
}
