/** @import { Rule } from '@oxlint/plugins' */

/**
 * Forbids comments that disable a lint rule. An unsuitable rule is changed in the configuration instead, for
 * all files and with a reason.
 *
 * @type {Rule}
 */
export const noInlineConfig = {
  meta: {
    type: 'problem',
    docs: { description: 'comments do not disable lint rules' },
    messages: { directive: 'A comment must not disable a rule: change oxlint.config.js instead.' },
    schema: [],
  },
  create(context) {
    return {
      Program() {
        for (const { value, loc } of context.sourceCode.getAllComments()) {
          if (!/^[\s*/]*oxlint-disable/.test(value)) continue;
          // The directive also disables this rule, so report at a position just outside the directive's
          // range.
          const at = value.includes('disable-line') ? loc.end : loc.start;
          context.report({ loc: { start: at, end: at }, messageId: 'directive' });
        }
      },
    };
  },
};
