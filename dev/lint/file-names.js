import { pathInRepository } from './path-in-repository.js';

/** @import { Rule } from '@oxlint/plugins' */

/** File and folder names that do not describe their contents. */
const EMPTY_NAMES = new Set(['util', 'utils', 'helper', 'helpers', 'common', 'misc']);

/**
 * Requires descriptive kebab-case names for files and folders, so that the file list shows the structure.
 *
 * @type {Rule}
 */
export const fileNames = {
  meta: {
    type: 'suggestion',
    docs: { description: 'files and folders have descriptive kebab-case names' },
    messages: {
      empty: "'{{name}}' is too generic: name the file or folder after its contents.",
      shape: "'{{name}}' is not in kebab-case.",
    },
    schema: [],
  },
  create(context) {
    return {
      Program(node) {
        for (const segment of pathInRepository(context).split('/')) {
          const name = segment.replace(/^\./, '').replace(/\..*$/, '');
          if (name.split('-').some((word) => EMPTY_NAMES.has(word))) {
            context.report({ node, messageId: 'empty', data: { name: segment } });
          } else if (name.length > 0 && !/^[a-z0-9]+(-[a-z0-9]+)*$/.test(name)) {
            context.report({ node, messageId: 'shape', data: { name: segment } });
          }
        }
      },
    };
  },
};
