import { pathInRepository } from './path-in-repository.js';

/** @import { ESTree, Rule } from '@oxlint/plugins' */

/**
 * The exports of Node's modules that depend on the host's platform.
 *
 * @type {Readonly<Record<string, RegExp>>}
 */
const OF_THE_HOST = {
  'node:constants': /./,
  'node:fs': /^constants$/,
  'node:fs/promises': /^constants$/,
  'node:os': /^(?:constants|EOL|devNull)$/,
  'node:url': /^(?:fileURLToPath|pathToFileURL)/,
  'node:util': /^getSystemError/,
};

/** @type {Rule} */
export const linuxMachine = {
  meta: {
    type: 'problem',
    docs: { description: "the simulated machine takes no constants or file URLs from the host's platform" },
    messages: {
      path: "Paths of the simulated machine are POSIX paths on every host: import { posix } from 'node:path'.",
      host: "'{{name}}' of '{{module}}' depends on the host, and the simulated machine is Linux: import it from extensions/programs/os/linux/.",
    },
  },
  create(context) {
    /** The modules that the file imports as a whole, by their local names. */
    const modules = new Map();

    /**
     * @param {ESTree.Node} node
     * @param {string} module
     */
    function check(node, module) {
      if (node.type === 'Identifier' && OF_THE_HOST[module]?.test(node.name))
        context.report({ node, messageId: 'host', data: { name: node.name, module } });
    }

    return {
      ImportDeclaration({ source, specifiers }) {
        if (
          source.value === 'node:path' &&
          /^extensions\/programs\/(?:os|node)\//.test(pathInRepository(context))
        )
          for (const { local } of specifiers.filter((each) => each.local.name !== 'posix'))
            context.report({ node: local, messageId: 'path' });
        for (const specifier of specifiers) {
          if (specifier.type === 'ImportSpecifier') check(specifier.imported, source.value);
          else modules.set(specifier.local.name, source.value);
        }
      },
      MemberExpression({ object, property }) {
        if (object.type === 'Identifier') check(property, modules.get(object.name));
      },
      VariableDeclarator({ id, init }) {
        if (id.type !== 'ObjectPattern' || init?.type !== 'Identifier') return;
        for (const each of id.properties)
          if (each.type === 'Property') check(each.key, modules.get(init.name));
      },
    };
  },
};
