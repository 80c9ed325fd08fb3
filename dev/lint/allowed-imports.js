import { posix } from 'node:path';
import { pathInRepository } from './path-in-repository.js';

/** @import { ESTree, Rule } from '@oxlint/plugins' */

/**
 * The options of the rule that keeps imports one-directional. They list what a module may import besides its
 * own files: other modules (top-level folders), packages by name, and Node's built-in modules.
 *
 * @typedef {{ modules: string[], packages: string[], node: boolean }} AllowedImports
 */

/** Subfolders with import rules of their own. An inner one stands before the folder that contains it. */
const NESTED_MODULES = [
  'sim/format',
  'dev/bench',
  'extensions/programs/commands',
  'extensions/live/commands',
  'extensions/programs',
  'extensions/check/experiments',
  'extensions/check',
  'extensions/live',
];

/** @type {Rule} */
export const allowedImports = {
  meta: {
    type: 'problem',
    docs: { description: 'each module imports only its allowed dependencies' },
    messages: {
      module: "'{{module}}' may not import from '{{target}}': it may import {{allowed}}.",
      package: "'{{module}}' may not import the package '{{target}}': it may import {{allowed}}.",
      node: "'{{module}}' may not import '{{target}}': this module must not depend on Node's built-in modules.",
      computed: 'An import specifier must be a string literal, so that it can be checked.',
    },
    schema: [
      {
        type: 'object',
        properties: {
          modules: { type: 'array', items: { type: 'string' } },
          packages: { type: 'array', items: { type: 'string' } },
          node: { type: 'boolean' },
        },
        required: ['modules', 'packages', 'node'],
        additionalProperties: false,
      },
    ],
  },
  create(context) {
    const allowed = /** @type {AllowedImports} */ (context.options[0]);
    const file = pathInRepository(context);
    const module = moduleOf(file);

    /** @param {ESTree.Node | null | undefined} source */
    function check(source) {
      if (!source) return;
      if (source.type !== 'Literal' || typeof source.value !== 'string') {
        context.report({ node: source, messageId: 'computed' });
        return;
      }
      const found = findViolation(source.value, file, module, allowed);
      if (found) {
        const data = { module, target: found.target, allowed: describe(module, allowed) };
        context.report({ node: source, messageId: found.messageId, data });
      }
    }

    return {
      ImportDeclaration: (node) => check(node.source),
      ExportNamedDeclaration: (node) => check(node.source),
      ExportAllDeclaration: (node) => check(node.source),
      ImportExpression: (node) => check(node.source),
      // `import('…').Name` in a type
      TSImportType: (node) => check(node.source),
    };
  },
};

/**
 * @param {string} specifier
 * @param {string} file path of the importing file in the repository
 * @param {string} module
 * @param {AllowedImports} allowed
 * @returns {{ messageId: 'module' | 'package' | 'node', target: string } | undefined}
 */
function findViolation(specifier, file, module, allowed) {
  if (specifier.startsWith('.')) {
    const target = moduleOf(posix.join(posix.dirname(file), specifier));
    return target === module || allowed.modules.includes(target)
      ? undefined
      : { messageId: 'module', target };
  }
  if (specifier.startsWith('node:')) {
    return allowed.node ? undefined : { messageId: 'node', target: specifier };
  }
  const parts = specifier.split('/');
  const name = specifier.startsWith('@') ? parts.slice(0, 2).join('/') : (parts[0] ?? specifier);
  return allowed.packages.includes(name) ? undefined : { messageId: 'package', target: name };
}

/**
 * Returns the module of a path: a nested module or its top-level folder. The root is '.', and a path outside
 * it is '..'.
 *
 * @param {string} path
 */
function moduleOf(path) {
  const nested = NESTED_MODULES.find((module) => path.startsWith(`${module}/`));
  if (nested !== undefined) return nested;
  const [first = '.', ...rest] = path.split('/');
  return rest.length === 0 && first !== '..' ? '.' : first;
}

/**
 * @param {string} module
 * @param {AllowedImports} allowed
 */
function describe(module, allowed) {
  return [module, ...allowed.modules, ...allowed.packages, ...(allowed.node ? ['node:*'] : [])].join(', ');
}
