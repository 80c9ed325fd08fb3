import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import ts from 'typescript6';

/**
 * Follows names through imports and re-exports by syntax alone. The type checker would parse every source file, which takes
 * seconds.
 */

const parsed = new Map<string, ts.SourceFile>();

/** The syntax tree of a source file. */
export function sourceOf(path: string): ts.SourceFile {
  const source =
    parsed.get(path) ?? ts.createSourceFile(path, readFileSync(path, 'utf8'), ts.ScriptTarget.Latest, true);
  parsed.set(path, source);
  return source;
}

/** The declarations of a name that a file declares, imports or re-exports: several for overloads, none for a package's name. */
export function declarationsOf(name: string, source: ts.SourceFile): readonly ts.Statement[] {
  const local = source.statements.filter((statement) => nameOf(statement) === name);
  if (local.length > 0) return local;
  for (const statement of source.statements) {
    if (!ts.isImportDeclaration(statement) && !ts.isExportDeclaration(statement)) continue;
    const { moduleSpecifier: from } = statement;
    if (from === undefined || !ts.isStringLiteral(from) || !from.text.startsWith('.')) continue;
    const original = originalName(name, statement);
    if (original === undefined) continue;
    const found = declarationsOf(original, sourceOf(resolve(dirname(source.fileName), from.text)));
    if (found.length > 0) return found;
  }
  return [];
}

/**
 * Returns the name under which the imported module exports `name`, or undefined if the statement cannot
 * provide it.
 */
function originalName(
  name: string,
  statement: ts.ImportDeclaration | ts.ExportDeclaration,
): string | undefined {
  const isImport = ts.isImportDeclaration(statement);
  const list = isImport ? statement.importClause?.namedBindings : statement.exportClause;
  if (list === undefined) return isImport ? undefined : name;
  if (!ts.isNamedImports(list) && !ts.isNamedExports(list)) return undefined;
  const element = [...list.elements].find((each) => each.name.text === name);
  return (element?.propertyName ?? element?.name)?.text;
}

/** The name that a statement declares, if any. */
export function nameOf(statement: ts.Statement): string | undefined {
  if (ts.isVariableStatement(statement)) return statement.declarationList.declarations[0]?.name.getText();
  const isNamed =
    ts.isFunctionDeclaration(statement) ||
    ts.isClassDeclaration(statement) ||
    ts.isInterfaceDeclaration(statement) ||
    ts.isTypeAliasDeclaration(statement);
  return isNamed ? statement.name?.text : undefined;
}

/** The doc comment of a node without its delimiters; empty if it has none. */
export function commentOf(node: ts.Node): string {
  const comment = ts.getJSDocCommentsAndTags(node).findLast((each) => ts.isJSDoc(each));
  return comment === undefined ? '' : undelimited(comment.getText());
}

/** The text of a doc comment. */
export function undelimited(comment: string): string {
  return comment
    .slice('/**'.length, -'*/'.length)
    .replace(/\n *\* ?/g, '\n')
    .trim();
}

/** A public property or method. */
export interface Member {
  readonly name: string;
  readonly node: ts.TypeElement | ts.ClassElement;
  /** The member's doc comment, or that of the member that it overrides. */
  readonly comment: string;
  /** Whether the member is optional because of `Partial`. */
  readonly isPartial: boolean;
}

/** The public members of an object type, with inherited ones. Other types have none. */
export function membersOf(node: ts.Node): readonly Member[] {
  if (ts.isTypeAliasDeclaration(node)) return membersOf(node.type);
  if (ts.isIntersectionTypeNode(node)) return merged(node.types.flatMap(membersOf));
  if (ts.isTypeLiteralNode(node)) return ownMembers(node.members);
  if (ts.isInterfaceDeclaration(node) || ts.isClassDeclaration(node)) {
    const bases = (node.heritageClauses ?? []).flatMap(({ types }) => types.flatMap(membersOf));
    return merged([...bases, ...ownMembers(node.members)]);
  }
  if (ts.isTypeReferenceNode(node)) return referencedMembers(node.typeName, node.typeArguments);
  if (ts.isExpressionWithTypeArguments(node)) return referencedMembers(node.expression, node.typeArguments);
  return [];
}

function referencedMembers(reference: ts.Node, [base, keys]: readonly ts.TypeNode[] = []): readonly Member[] {
  const name = reference.getText();
  if (base === undefined || !['Partial', 'Pick', 'Omit'].includes(name))
    return declarationsOf(name, reference.getSourceFile()).flatMap(membersOf);
  const members = membersOf(base);
  if (name === 'Partial') return members.map((member) => ({ ...member, isPartial: true }));
  return members.filter((member) => keys?.getText().includes(`'${member.name}'`) === (name === 'Pick'));
}

function ownMembers(nodes: readonly Member['node'][]): readonly Member[] {
  return nodes
    .filter(
      (node) => (ts.getCombinedModifierFlags(node) & ts.ModifierFlags.NonPublicAccessibilityModifier) === 0,
    )
    .map((node) => ({
      name: node.name?.getText() ?? 'constructor',
      node,
      comment: commentOf(node),
      isPartial: false,
    }))
    .filter(({ name }) => !name.startsWith('#'));
}

/** Merges members by name. A later member replaces an earlier one and takes its position. */
function merged(members: readonly Member[]): readonly Member[] {
  const byName = new Map<string, Member>();
  for (const member of members) {
    const inherited = byName.get(member.name)?.comment ?? '';
    byName.set(member.name, member.comment === '' ? { ...member, comment: inherited } : member);
  }
  return [...byName.values()];
}
