import { readFileSync } from 'node:fs';
import { basename, dirname, extname } from 'node:path';
import type { Loader, Plugin } from 'esbuild';
import MagicString from 'magic-string';
import type { Node } from 'oxc-parser';
import { relativePath } from '../../reports/paths.ts';
import type { CodePoint } from '../../reports/index.ts';
import { instrument } from './instrument.ts';
import { PROBES } from './probes.ts';
import { childrenOf, nameOf, parseSource } from '../../platform/source/syntax-tree.ts';

/** The code whose coverage is measured. All paths are absolute. */
export interface SystemSources {
  /** The module that defines the nodes, and the name under which it exports them or their system. */
  readonly module: string;
  readonly exported: string;
  /** The folder from which the points name their files. */
  readonly directory: string;
  /** The contents that replace those of some files, for a known bug. */
  readonly changed: ReadonlyMap<string, string>;
  isMeasured(path: string): boolean;
}

/** The files of a system with probes, and their points. */
export interface InstrumentedSystem {
  /** The contents that replace those of files when the system is bundled, by absolute path. */
  readonly sources: ReadonlyMap<string, string>;
  readonly points: readonly CodePoint[];
}

/**
 * Adds probes to the files that a system's nodes import. The same sources give the same points in the same order.
 *
 * To find the functions that the nodes refer to, esbuild bundles the nodes alone. Its tree shaking removes all others.
 *
 * @throws {Error} esbuild's `BuildFailure` if a file cannot be parsed
 */
export async function instrumentSystem(system: SystemSources): Promise<InstrumentedSystem> {
  const { module, exported, directory, changed } = system;
  const loaded: { path: string; file: string; source: string; first: number }[] = [];
  let next = 0;
  const plugin: Plugin = {
    name: 'nodes-only',
    setup(builder) {
      builder.onLoad({ filter: /\.[cm]?[jt]sx?$/ }, ({ path }) => {
        if (!system.isMeasured(path)) return undefined;
        const source = changed.get(path) ?? readFileSync(path, 'utf8');
        const file = relativePath(directory, path);
        const { code, points } = instrument(file, source, next);
        loaded.push({ path, file, source, first: next });
        next += points.length;
        return { contents: nodesOnly(file, code), loader: extname(path).replace(/^\.[cm]?/, '') as Loader };
      });
    },
  };
  const { build } = await import('esbuild');
  const { outputFiles } = await build({
    stdin: {
      contents: `import * as all from ${JSON.stringify(`./${basename(module)}`)}; export default all.${exported};`,
      resolveDir: dirname(module),
    },
    absWorkingDir: dirname(module),
    write: false,
    bundle: true,
    platform: 'node',
    format: 'esm',
    external: ['lockstep', 'lockstep/*'],
    plugins: [plugin],
    logLevel: 'silent',
  });
  const probes = outputFiles.flatMap(({ text }) => [
    ...text.matchAll(new RegExp(`${PROBES}\\.hit\\((\\w+)\\)`, 'g')),
  ]);
  const referenced = new Set(probes.map(([, index]) => Number(index)));

  // esbuild loads files in any order, so the points get their final indices here.
  const sources = new Map(changed);
  const points: CodePoint[] = [];
  for (const { path, file, source, first } of loaded.sort((a, b) => (a.file < b.file ? -1 : 1))) {
    const instrumented = instrument(file, source, points.length);
    sources.set(path, instrumented.code + instrumented.mapComment());
    for (const [at, point] of instrumented.points.entries())
      points.push(
        point.kind !== 'function' || referenced.has(first + at) ? point : { ...point, isUnreferenced: true },
      );
  }
  return { sources, points };
}

/** Removes all but `nodes` from the calls of `defineSystem`, and lets tree shaking remove every unused variable. */
function nodesOnly(file: string, source: string): string {
  const text = new MagicString(source);
  const visit = (node: Node): void => {
    const isSystem = node.type === 'CallExpression' && nameOf(node.callee) === 'defineSystem';
    const [definition] = isSystem ? node.arguments : [];
    if (definition?.type !== 'ObjectExpression') {
      for (const child of childrenOf(node)) visit(child);
      return;
    }
    for (const part of definition.properties)
      if (part.type === 'Property' && nameOf(part.key) !== 'nodes')
        text.update(part.start, part.end, '...{}');
  };
  const program = parseSource(file, source);
  visit(program);
  for (const statement of program.body) {
    const declaration = statement.type === 'ExportNamedDeclaration' ? statement.declaration : statement;
    if (declaration?.type !== 'VariableDeclaration') continue;
    for (const { init } of declaration.declarations)
      if (init !== null)
        text.appendLeft(init.start, '/* @__PURE__ */ (() => (').appendRight(init.end, '))()');
  }
  return text.toString();
}
