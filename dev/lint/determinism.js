/**
 * The lint message for each source of nondeterminism that deterministic modules must avoid: clocks,
 * randomness, asynchrony, the host machine, the locale, garbage collection and generated code.
 */
const WHY = {
  clock: 'Deterministic code must not read the real clock: use the virtual clock.',
  chance: 'Deterministic code must take its random numbers from a named stream of the seed.',
  later: 'Deterministic code must be synchronous: schedule later work with a virtual timer.',
  machine: 'Deterministic code must not access the host environment: pass the value in as a parameter.',
  locale: "Results must not depend on the host's locale or on the version of its locale data.",
  memory: 'Results must not depend on garbage collection, whose timing is nondeterministic.',
  evaluated: 'Code that is generated at run time cannot be checked for determinism.',
};

/** @type {Record<string, readonly string[]>} */
const GLOBALS = {
  [WHY.clock]: ['Date', 'performance', 'Temporal'],
  [WHY.chance]: ['crypto', 'Crypto'],
  [WHY.later]: [
    'Promise',
    'queueMicrotask',
    'requestAnimationFrame',
    'requestIdleCallback',
    'setImmediate',
    'setInterval',
    'setTimeout',
    'clearImmediate',
    'clearInterval',
    'clearTimeout',
    'MessageChannel',
    'Worker',
  ],
  [WHY.machine]: [
    'Atomics',
    'Buffer',
    'Bun',
    'Deno',
    'SharedArrayBuffer',
    'WebAssembly',
    'WebSocket',
    'XMLHttpRequest',
    '__dirname',
    '__filename',
    'console',
    'document',
    'fetch',
    'global',
    'globalThis',
    'localStorage',
    'location',
    'navigator',
    'process',
    'require',
    'self',
    'sessionStorage',
    'window',
  ],
  [WHY.locale]: ['Intl'],
  [WHY.memory]: ['FinalizationRegistry', 'WeakRef'],
  [WHY.evaluated]: ['Function', 'eval'],
};

const LOCALE_METHODS = [
  'localeCompare',
  'toLocaleDateString',
  'toLocaleLowerCase',
  'toLocaleString',
  'toLocaleTimeString',
  'toLocaleUpperCase',
];

const SYNTAX = [
  { selector: ':function[async=true]', message: WHY.later },
  { selector: 'AwaitExpression', message: WHY.later },
  { selector: 'ForOfStatement[await=true]', message: WHY.later },
  { selector: 'ImportExpression', message: WHY.later },
  { selector: 'MetaProperty[meta.name="import"]', message: WHY.machine },
  {
    selector: ':matches(Program, ExportNamedDeclaration) > VariableDeclaration[kind!="const"]',
    message: 'A mutable module-level variable would carry state from one run into the next.',
  },
];

/**
 * Returns the determinism rules for core, sim and scenarios. `syntax` holds the caller's other syntax
 * restrictions, because `no-restricted-syntax` takes a single list.
 *
 * @param {readonly { selector: string, message: string }[]} syntax
 * @returns {import('oxlint').DummyRuleMap}
 */
export function determinismRules(syntax) {
  return {
    'no-restricted-globals': [
      'error',
      ...Object.entries(GLOBALS).flatMap(([message, names]) => names.map((name) => ({ name, message }))),
    ],
    'no-restricted-properties': [
      'error',
      ...LOCALE_METHODS.map((property) => ({ property, message: WHY.locale })),
    ],
    'eslint-js/no-restricted-syntax': ['error', ...syntax, ...SYNTAX],
    'no-eval': 'error',
    'no-new-func': 'error',
    'lockstep/defined-order': 'error',
    'lockstep/exact-math': 'error',
    'typescript/require-array-sort-compare': ['error', { ignoreStringArrays: true }],
  };
}
