/** @import { Rule } from '@oxlint/plugins' */

/**
 * Forbids an array literal of several results in `expect(…)`, because its failure does not say which result is
 * wrong. Two kinds of literal are real lists, and are allowed: one that only joins other lists, and the permitted
 * values in `expect([0, 1]).toContain(code)`.
 *
 * @type {Rule}
 */
export const namedResults = {
  meta: {
    type: 'suggestion',
    docs: { description: 'assertions do not compare several results by position' },
    messages: {
      positional:
        'A failure would not say which result is wrong: use one expect for each, or name them in an object.',
    },
    schema: [],
  },
  create(context) {
    return {
      CallExpression({ callee, arguments: [actual], parent }) {
        if (callee.type !== 'Identifier' || callee.name !== 'expect') return;
        if (actual?.type !== 'ArrayExpression' || actual.elements.length < 2) return;
        if (actual.elements.every((element) => element?.type === 'SpreadElement')) return;
        const matcher = parent.type === 'MemberExpression' ? parent.property : null;
        if (matcher?.type === 'Identifier' && matcher.name === 'toContain') return;
        context.report({ node: actual, messageId: 'positional' });
      },
    };
  },
};
