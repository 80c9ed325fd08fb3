import { library } from '../../../../platform/source/libraries.ts';
import type { ProjectModules } from './project-modules.ts';

/** The results of {@link commonJsExports}, by project and path. */
const known = new WeakMap<ProjectModules, Map<string, readonly string[]>>();

/** Returns the names that Node finds in the source text of a real CommonJS file. `import` sees no others. */
export function commonJsExports(project: ProjectModules, path: string): readonly string[] {
  const byPath = known.get(project) ?? new Map<string, readonly string[]>();
  known.set(project, byPath);
  let names = byPath.get(path);
  if (names === undefined) byPath.set(path, (names = findExports(project, path)));
  return names;
}

/** The names besides `default` under which `import` sees the whole `module.exports` of a module that is no ES module. */
export function wholeExportsOf(path: string): readonly string[] {
  return /^\/.*\.c?js$/.test(path) ? ['module.exports'] : [];
}

function findExports(project: ProjectModules, first: string): readonly string[] {
  const names = new Set(['default', ...wholeExportsOf(first)]);
  const paths = new Set([first]);
  for (const path of paths) {
    if (/\.(?:json|node)$/.test(path)) continue;
    const { exports, reexports } = parse(project.read(path));
    for (const name of exports) names.add(name);
    for (const specifier of reexports) {
      const found = project.resolve(specifier, path, 'require');
      if (typeof found === 'string' && found.startsWith('/')) paths.add(found);
    }
  }
  return [...names].sort();
}

function parse(text: string): { readonly exports: string[]; readonly reexports: string[] } {
  const lexer = library('cjs-module-lexer');
  try {
    return lexer.parse(text);
  } catch {
    // Node does not report this either.
    return { exports: [], reexports: [] };
  }
}
