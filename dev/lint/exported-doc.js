/** @import { ESTree, Rule } from '@oxlint/plugins' */

/**
 * Requires a doc comment on every exported declaration. Re-exports need none. For overloads, and for
 * constants on consecutive lines, only the first needs one.
 *
 * @type {Rule}
 */
export const exportedDoc = {
  meta: {
    type: 'suggestion',
    docs: { description: 'exported declarations have a doc comment' },
    messages: { missing: "'{{name}}' is exported, so it needs a doc comment (/** … */)." },
    schema: [],
  },
  create(context) {
    /** @type {Set<string>} */
    const documented = new Set();
    /** The line on which the last documented constant ends. */
    let constantsUntil = -1;

    /** @param {ESTree.ExportNamedDeclaration | ESTree.ExportDefaultDeclaration} node */
    function check(node) {
      const { declaration } = node;
      if (!declaration) return;
      const name = nameOf(declaration);
      if (documented.has(name)) return;
      const { start, end } = lineRangeOf(node);
      const isConstant = declaration.type === 'VariableDeclaration';
      if (isConstant && constantsUntil + 1 === start) {
        constantsUntil = end;
        return;
      }
      const comment = context.sourceCode.getCommentsBefore(/** @type {ESTree.Node} */ (node)).at(-1);
      if (comment?.type === 'Block' && comment.value.startsWith('*') && /\p{L}/u.test(comment.value)) {
        documented.add(name);
        if (isConstant) constantsUntil = end;
      } else {
        context.report({ node: declaration, messageId: 'missing', data: { name } });
      }
    }

    return { ExportNamedDeclaration: check, ExportDefaultDeclaration: check };
  },
};

/**
 * Returns the first and last line numbers of a node.
 *
 * @param {ESTree.Node} node
 */
function lineRangeOf({ loc }) {
  return { start: loc?.start.line ?? 0, end: loc?.end.line ?? 0 };
}

/**
 * @param {NonNullable<
 *   (ESTree.ExportNamedDeclaration | ESTree.ExportDefaultDeclaration)['declaration']
 * >} declaration
 */
function nameOf(declaration) {
  if ('id' in declaration && declaration.id && 'name' in declaration.id) return declaration.id.name;
  if (declaration.type === 'VariableDeclaration') {
    const first = declaration.declarations[0]?.id;
    if (first?.type === 'Identifier') return first.name;
  }
  return 'default';
}
