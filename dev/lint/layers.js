import { posix } from 'node:path';
import { pathInRepository } from './path-in-repository.js';

/** @import { ESTree, Rule } from '@oxlint/plugins' */

/**
 * The option lists the subfolders of a module from the lowest to the highest. A file may import only from its own folder and
 * from lower ones, and that includes types. A file belongs to the innermost listed folder that contains it.
 *
 * @type {Rule}
 */
export const layers = {
  meta: {
    type: 'problem',
    docs: { description: 'the subfolders of a module do not import from higher layers' },
    messages: {
      above:
        "'{{layer}}' may not import from the higher layer '{{target}}': move the shared code to a lower layer.",
      unlisted: 'The folder of this file is missing from the layers in oxlint.config.js.',
    },
    schema: [{ type: 'array', items: { type: 'string' } }],
  },
  create(context) {
    const folders = /** @type {string[]} */ (context.options[0]);
    const file = pathInRepository(context);

    /** @param {string} path */
    const layerOf = (path) =>
      folders.filter((folder) => path.startsWith(`${folder}/`)).sort((a, b) => b.length - a.length)[0];
    const layer = layerOf(file);

    /** @param {ESTree.StringLiteral | null} source */
    const check = (source) => {
      if (layer === undefined || source === null || !source.value.startsWith('.')) return;
      const path = posix.join(posix.dirname(file), source.value);
      // Imports from other modules are checked by `allowed-imports`.
      if (path.split('/')[0] !== file.split('/')[0]) return;
      const target = layerOf(path);
      if (target === undefined || folders.indexOf(target) > folders.indexOf(layer))
        context.report({ node: source, messageId: 'above', data: { layer, target: target ?? path } });
    };
    return {
      Program(node) {
        if (layer === undefined) context.report({ node, messageId: 'unlisted' });
      },
      ImportDeclaration: (node) => check(node.source),
      ExportNamedDeclaration: (node) => check(node.source),
      ExportAllDeclaration: (node) => check(node.source),
    };
  },
};
