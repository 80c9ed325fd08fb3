import { basename, dirname, extname } from 'node:path';
import { nameOf } from '../../../runner/coverage/syntax-tree.ts';
import type { childrenOf } from '../../../runner/coverage/syntax-tree.ts';

type Node = Parameters<typeof childrenOf>[0];

/** Returns the name by which imports refer to a file: its own without the extension, or that of an index's folder. */
export function moduleNameOf(path: string): string {
  const stem = /\.[cm]?[jt]sx?$/.test(path) ? basename(path, extname(path)) : basename(path);
  return stem === 'index' ? basename(dirname(path)) : stem;
}

/** Returns a name for a module's default export, which each importer calls by a name of its own. */
export const defaultExportOf = (path: string): string => `/${moduleNameOf(path)}`;

/** Returns the name of the default export that a node imports, if it does. */
export function importedDefault(node: Node, parent: Node | undefined): string | undefined {
  if (node.type === 'ImportDefaultSpecifier' && parent?.type === 'ImportDeclaration')
    return defaultExportOf(parent.source.value);
  const [path] = node.type === 'CallExpression' && nameOf(node.callee) === 'require' ? node.arguments : [];
  return path?.type === 'Literal' ? defaultExportOf(String(path.value)) : undefined;
}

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
