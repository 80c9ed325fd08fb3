import { basename, dirname, extname, join } from 'node:path';
import { nameOf } from '../../../runner/coverage/syntax-tree.ts';
import type { childrenOf } from '../../../runner/coverage/syntax-tree.ts';

type Node = Parameters<typeof childrenOf>[0];

/** Matches a quoted path that refers to an index without the name of its folder. */
const NAMELESS_PATH = /(?<=['"])\.[./]*(?:index[.\w]*)?(?=['"])/g;

/** Returns the name by which imports refer to a file: its own without the extension, or that of an index's folder. */
function moduleNameOf(path: string): string {
  const stem = /\.[cm]?[jt]sx?$/.test(path) ? basename(path, extname(path)) : basename(path);
  return stem === 'index' ? basename(dirname(path)) : stem;
}

/** Returns a name for a module's default export, which each importer calls by a name of its own. */
export const defaultExportOf = (path: string): string => `/${moduleNameOf(path)}`;

/** Whether the text of a file has the name of a module, or a path such as `..` that leads to it. */
export function namesModule(file: string, text: string, home: string): boolean {
  const name = moduleNameOf(home);
  return (
    text.includes(name) ||
    [...text.matchAll(NAMELESS_PATH)].some(([path]) => moduleNameOf(targetOf(file, path)) === name)
  );
}

/** Returns the name of the default export that a node of a file imports or exports again, if it does. */
export function importedDefault(file: string, node: Node, parent: Node | undefined): string | undefined {
  const path = sourceOfDefault(node, parent);
  return path?.type === 'Literal' ? defaultExportOf(targetOf(file, String(path.value))) : undefined;
}

function sourceOfDefault(node: Node, parent: Node | undefined): Node | null | undefined {
  if (node.type === 'ImportExpression') return node.source;
  if (node.type === 'CallExpression') return nameOf(node.callee) === 'require' ? node.arguments[0] : null;
  const isDefault =
    node.type === 'ImportDefaultSpecifier' ||
    (node.type === 'ImportSpecifier' && nameOf(node.imported) === 'default') ||
    (node.type === 'ExportSpecifier' && nameOf(node.local) === 'default');
  return isDefault && parent !== undefined && 'source' in parent ? parent.source : null;
}

const targetOf = (file: string, path: string): string =>
  path.startsWith('.') ? join(dirname(file), path) : path;

/**
 * Returns the name that an import, an export, a variable or a property gives to the value of a node, even if that is
 * wrapped first. The path starts with the node, and continues with its ancestors.
 */
export function aliasOf(path: readonly Node[]): string | undefined {
  for (const [at, node] of path.entries()) {
    if (node.type === 'ImportSpecifier' || node.type === 'ImportDefaultSpecifier') return node.local.name;
    if (node.type === 'ExportSpecifier') return nameOf(node.exported);
    if (node.type === 'ExportDefaultDeclaration') return 'default';
    if (node.type === 'VariableDeclarator') return nameOf(node.id);
    if (node.type === 'AssignmentExpression') return nameOf(node.left);
    if (node.type === 'Property')
      return nameOf(path[at + 1]?.type === 'ObjectPattern' ? node.value : node.key);
    if (node.type === 'PropertyDefinition') return nameOf(node.key);
  }
  return undefined;
}
