/** @import { Rule } from '@oxlint/plugins' */

/**
 * No comment disables a rule: a rule that is wrong is changed in the configuration, for all files and with a reason.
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
          // The directive disables this rule too, so the report goes just outside of what it covers.
          const at = value.includes('disable-line') ? loc.end : loc.start;
          context.report({ loc: { start: at, end: at }, messageId: 'directive' });
        }
      },
    };
  },
};
