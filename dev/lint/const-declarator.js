/** @import { Context, ESTree } from '@oxlint/plugins' */

/**
 * Returns the declarator of the `const` in this file that an identifier refers to, or undefined.
 *
 * @param {Context} context
 * @param {ESTree.Node} node
 */
export function constDeclarator(context, node) {
  const { references } = context.sourceCode.getScope(node);
  const definition = references.find(({ identifier }) => identifier === node)?.resolved?.defs[0];
  if (definition?.parent?.type !== 'VariableDeclaration' || definition.parent.kind !== 'const')
    return undefined;
  return definition.node.type === 'VariableDeclarator' ? definition.node : undefined;
}
