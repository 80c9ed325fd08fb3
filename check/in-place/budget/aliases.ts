import { basename, dirname, extname, join } from 'node:path';
import { nameOf } from '../../../runner/coverage/syntax-tree.ts';
import type { childrenOf } from '../../../runner/coverage/syntax-tree.ts';

type Node = Parameters<typeof childrenOf>[0];

/** Matches quoted text that may be the path of a module. */
const QUOTED_PATH = /(?<=['"])[^\s'"]+(?=['"])/g;

/** Returns the name by which imports refer to a file: its own without the extension, or that of an index's folder. */
export function moduleNameOf(path: string): string {
  const stem = /\.[cm]?[jt]sx?$/.test(path) ? basename(path, extname(path)) : basename(path);
  return stem === 'index' ? basename(dirname(path)) : stem;
}

/** Returns a name for a module's default export, which each importer calls by a name of its own. */
export const defaultExportOf = (path: string): string => `/${moduleNameOf(path)}`;

/** Returns the default exports that a file may import, judging by its text alone. */
export const quotedDefaults = (file: string, text: string): readonly string[] =>
  (text.match(QUOTED_PATH) ?? []).map((path) => defaultExportOf(targetOf(file, path)));

/** Returns the name of the default export that a node of a file imports or exports again, if it does. */
export function importedDefault(file: string, node: Node, parent: Node | undefined): string | undefined {
  const path = sourceOfDefault(node, parent);
  return path?.type === 'Literal' ? defaultExportOf(targetOf(file, String(path.value))) : undefined;
}

function sourceOfDefault(node: Node, parent: Node | undefined): Node | null | undefined {
  if (node.type === 'ImportExpression') return node.source;
  if (node.type === 'TSExternalModuleReference') return node.expression;
  if (node.type === 'CallExpression') return nameOf(node.callee) === 'require' ? node.arguments[0] : null;
  const isDefault =
    node.type === 'ImportDefaultSpecifier' ||
    node.type === 'ImportNamespaceSpecifier' ||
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
    if (node.type === 'ExportSpecifier') return nameOf(node.exported);
    // Each kind of import specifier has a local name.
    if ('local' in node) return nameOf(node.local);
    if (node.type === 'ExportDefaultDeclaration' || node.type === 'TSExportAssignment') return 'default';
    if (node.type === 'VariableDeclarator' || node.type === 'TSImportEqualsDeclaration')
      return boundName(node.id);
    if (node.type === 'AssignmentExpression') return nameOf(node.left);
    if (node.type === 'Property')
      return nameOf(path[at + 1]?.type === 'ObjectPattern' ? node.value : node.key);
    if (node.type === 'PropertyDefinition') return nameOf(node.key);
  }
  return undefined;
}

/** Returns the name of a variable, or the one that a pattern such as `{ default: fix }` gives to a default export. */
function boundName(target: Node): string | undefined {
  if (target.type !== 'ObjectPattern') return nameOf(target);
  const found = target.properties.find((each) => each.type === 'Property' && nameOf(each.key) === 'default');
  return found?.type === 'Property' ? nameOf(found.value) : undefined;
}
