import { constDeclarator } from './const-declarator.js';

/** @import { Context, ESTree, Rule } from '@oxlint/plugins' */

/**
 * The Math functions whose results IEEE 754 and ECMAScript specify exactly. All others (exp, log, pow,
 * trigonometric functions, cbrt, hypot, …) may differ between engines and versions.
 */
const EXACT = new Set([
  'abs',
  'ceil',
  'clz32',
  'floor',
  'fround',
  'imul',
  'max',
  'min',
  'round',
  'sign',
  'sqrt',
  'trunc',
]);

/**
 * Allows only arithmetic that has one possible result. It forbids the inexact Math functions and
 * `Math.random`, and allows `**` only between integer constants of the same file, with a result of at most 2
 * ** 53.
 *
 * @type {Rule}
 */
export const exactMath = {
  meta: {
    type: 'problem',
    docs: { description: 'only arithmetic whose result is the same in every engine' },
    messages: {
      inexact:
        'Math.{{name}} may differ between engines, runs or versions: use exact arithmetic, or draw from a named random stream.',
      escaped:
        'Math may only be used as Math.name(…), so that the linter can check which function is called.',
      power:
        "'**' may be inexact: use it only on integer constants of this file, with a result of at most 2 ** 53.",
    },
    schema: [],
  },
  create(context) {
    return {
      Identifier(node) {
        if (node.name !== 'Math' || !isGlobal(context, node)) return;
        const { parent } = node;
        if (parent.type !== 'MemberExpression' || parent.object !== node) {
          context.report({ node, messageId: 'escaped' });
          return;
        }
        const { property } = parent;
        if (parent.computed || property.type !== 'Identifier') {
          context.report({ node, messageId: 'escaped' });
        } else if (!EXACT.has(property.name)) {
          context.report({ node: parent, messageId: 'inexact', data: { name: property.name } });
        }
      },
      "BinaryExpression[operator='**']"(/** @type {ESTree.BinaryExpression} */ node) {
        if (constantOf(context, node) === undefined) context.report({ node, messageId: 'power' });
      },
      "AssignmentExpression[operator='**=']"(/** @type {ESTree.AssignmentExpression} */ node) {
        context.report({ node, messageId: 'power' });
      },
    };
  },
};

/**
 * Whether an identifier refers to a global, rather than to a local variable or a property.
 *
 * @param {Context} context
 * @param {ESTree.Node} node
 */
function isGlobal(context, node) {
  const scope = context.sourceCode.getScope(node);
  const reference = scope.references.find(({ identifier }) => identifier === node);
  return reference !== undefined && (reference.resolved === null || reference.resolved.defs.length === 0);
}

/**
 * Evaluates an expression of integer literals and constants of the same file. Returns undefined for any other
 * expression, or if an intermediate result is not exact.
 *
 * @param {Context} context
 * @param {ESTree.Node | null | undefined} node
 * @returns {bigint | undefined}
 */
function constantOf(context, node) {
  if (node?.type === 'Literal')
    return Number.isSafeInteger(node.value) ? BigInt(Number(node.value)) : undefined;
  if (node?.type === 'Identifier') {
    const declarator = constDeclarator(context, node);
    if (declarator === undefined) return undefined;
    const { id, init, range } = declarator;
    // Follow only earlier declarations, so that a self-referential constant cannot cause infinite recursion.
    const isAbove = range[1] <= node.range[0];
    return isAbove && id.type === 'Identifier' ? constantOf(context, init) : undefined;
  }
  if (node?.type !== 'BinaryExpression') return undefined;
  const left = constantOf(context, node.left);
  const right = constantOf(context, node.right);
  if (left === undefined || right === undefined) return undefined;
  const value = combined(node.operator, left, right);
  return value !== undefined && value <= 2n ** 53n && value >= -(2n ** 53n) ? value : undefined;
}

/**
 * @param {ESTree.BinaryOperator} operator
 * @param {bigint} left
 * @param {bigint} right
 */
function combined(operator, left, right) {
  if (operator === '+') return left + right;
  if (operator === '-') return left - right;
  if (operator === '*') return left * right;
  // A larger exponent exceeds the safe integers anyway, unless the base is 0 or 1.
  return operator === '**' && right >= 0n && right <= 64n ? left ** right : undefined;
}
