import { constDeclarator } from './const-declarator.js';

/** @import { Context, ESTree, Rule } from '@oxlint/plugins' */

/** Functions that list an object's properties in the object's internal order. */
const LISTINGS = new Set([
  'Object.keys',
  'Object.values',
  'Object.entries',
  'Object.getOwnPropertyNames',
  'Reflect.ownKeys',
]);

/**
 * Array members that can be applied directly to such a list, because their result does not depend on its
 * order.
 */
const ORDER_FREE = new Set(['sort', 'toSorted', 'length', 'includes', 'every', 'some']);

/**
 * Forbids iteration in an order that the code does not define. An object lists its integer-like keys first,
 * ascending, and the others in insertion order. Two equal objects can therefore list their keys differently
 * if they were built differently (parsed from JSON, merged, generated). The rule forbids `for…in`, and allows
 * `Object.keys` and similar functions only in these cases:
 *
 * - The result is sorted immediately: `Object.keys(byName).sort()`.
 * - The order cannot matter: `.length`, `.includes(…)`, `.every(…)`, `.some(…)`.
 * - The argument is a literal in the same file, `const TABLE = { a: …, b: … }`, so it has the source's order.
 *
 * Map and Set iterate in insertion order, and are unrestricted.
 *
 * @type {Rule}
 */
export const definedOrder = {
  meta: {
    type: 'problem',
    docs: { description: 'no iteration in an order that the code does not define' },
    messages: {
      forIn:
        "'for…in' depends on the order in which the object was built: iterate over its sorted keys, or use a Map or an array.",
      listing:
        '{{name}} depends on the order in which the object was built: sort the result immediately, or use a Map or an array.',
    },
    schema: [],
  },
  create(context) {
    return {
      ForInStatement(node) {
        context.report({ node, messageId: 'forIn' });
      },
      MemberExpression(node) {
        if (node.object.type !== 'Identifier' || node.property.type !== 'Identifier') return;
        const name = `${node.object.name}.${node.property.name}`;
        if (!LISTINGS.has(name)) return;
        const call = node.parent;
        const listed = call.type === 'CallExpression' && call.callee === node ? call.arguments[0] : undefined;
        if (listed && (usedWithoutOrder(call) || isTableOfThisFile(context, listed))) return;
        context.report({ node, messageId: 'listing', data: { name } });
      },
      "VariableDeclarator[id.type='ObjectPattern'][init.name='Object']"(
        /** @type {ESTree.VariableDeclarator} */ node,
      ) {
        context.report({ node, messageId: 'listing', data: { name: 'Object' } });
      },
    };
  },
};

/** @param {ESTree.Node} call */
function usedWithoutOrder(call) {
  const { parent } = call;
  return (
    parent?.type === 'MemberExpression' &&
    parent.object === call &&
    parent.property.type === 'Identifier' &&
    ORDER_FREE.has(parent.property.name)
  );
}

/**
 * @param {Context} context
 * @param {ESTree.Node} listed
 */
function isTableOfThisFile(context, listed) {
  if (listed.type !== 'Identifier') return false;
  return isWrittenOut(constDeclarator(context, listed)?.init);
}

/**
 * Whether an expression is an object literal, optionally with `as const` or `satisfies`, whose keys are all
 * static and not integer-like.
 *
 * @param {any} init the initialiser, an ESTree or TypeScript node
 * @returns {boolean}
 */
function isWrittenOut(init) {
  if (init?.type === 'TSAsExpression' || init?.type === 'TSSatisfiesExpression')
    return isWrittenOut(init.expression);
  if (init?.type !== 'ObjectExpression') return false;
  return init.properties.every(
    (/** @type {ESTree.ObjectPropertyKind} */ property) =>
      property.type === 'Property' &&
      !property.computed &&
      (property.key.type === 'Identifier' ||
        (property.key.type === 'Literal' && !/^\d+$/.test(String(property.key.value)))),
  );
}
