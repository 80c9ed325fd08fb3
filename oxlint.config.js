import { defineConfig } from 'oxlint';
import { determinismRules } from './dev/lint/determinism.js';
import { SYNTACTIC_RULES, TYPE_AWARE_RULES } from './dev/lint/typescript.js';

const TESTS = ['**/*.test.ts', '**/testing/**/*.ts'];

/** The repository's modules and what each may import besides itself. Tests may import what they need. */
const ALLOWED_IMPORTS = {
  core: { modules: [], packages: [], node: false },
  sim: { modules: [], packages: ['dequal', 'seedrandom'], node: false },
  'sim/format': { modules: ['sim'], packages: ['yaml'], node: false },
  'extensions/programs': {
    modules: ['sim', 'sim/format', 'reports', 'platform'],
    packages: [
      'cjs-module-lexer',
      'bson',
      'esbuild',
      'http-parser-js',
      'oxc-parser',
      'oxc-resolver',
      'oxc-transform',
      'postal-mime',
      'shell-quote',
    ],
    node: true,
  },
  scenarios: { modules: ['core', 'sim', 'sim/format'], packages: ['dequal', 'yaml'], node: false },
  reports: {
    modules: ['sim', 'sim/format'],
    packages: ['dequal', 'fast-xml-builder', 'preact'],
    node: true,
  },
  'extensions/live': { modules: ['core', 'sim', 'sim/format'], packages: ['prom-client'], node: true },
  platform: {
    modules: ['sim', 'reports'],
    packages: [
      '@exodus/bytes',
      'cjs-module-lexer',
      'dotenv',
      'esbuild',
      'oxc-parser',
      'oxc-resolver',
      'oxc-transform',
      'yaml',
    ],
    node: true,
  },
  'extensions/programs/commands': {
    modules: ['sim', 'sim/format', 'reports', 'platform', 'runner', 'cli', 'extensions/programs'],
    packages: ['esbuild'],
    node: true,
  },
  'extensions/live/commands': {
    modules: ['sim', 'sim/format', 'reports', 'platform', 'runner', 'cli', 'extensions/live'],
    packages: [],
    node: true,
  },
  'extensions/check': {
    modules: [
      'sim',
      'sim/format',
      'reports',
      'platform',
      'runner',
      'cli',
      'extensions/programs',
      'extensions/check/experiments',
    ],
    packages: ['esbuild', 'shell-quote', 'yaml'],
    node: true,
  },
  'extensions/check/experiments': {
    modules: ['sim', 'sim/format', 'platform', 'extensions/programs'],
    packages: ['bson'],
    node: true,
  },
  exports: {
    modules: [
      'core',
      'sim',
      'scenarios',
      'platform',
      'extensions/programs',
      'extensions/check/experiments',
      'extensions/live',
    ],
    packages: [],
    node: true,
  },
  runner: {
    // The runner imports `exports` to provide this same code to a user's system as `lockstep`.
    modules: ['sim', 'sim/format', 'reports', 'platform', 'exports'],
    packages: ['bullmq', 'esbuild', 'magic-string', 'oxc-parser', 'piscina', 'yaml'],
    node: true,
  },
  cli: {
    modules: ['sim', 'sim/format', 'reports', 'platform', 'runner'],
    packages: ['cli-progress', 'commander', 'edn-data', 'esbuild'],
    node: true,
  },
  'dev/bench': {
    modules: [
      'dev',
      'reports',
      'runner',
      'core',
      'sim',
      'sim/format',
      'scenarios',
      'exports',
      'extensions/live',
    ],
    packages: ['commander', 'esbuild', 'playwright-core', 'seedrandom'],
    node: true,
  },
  gates: {
    modules: ['sim', 'sim/format', 'reports', 'platform', 'runner', 'exports'],
    packages: ['fast-check', 'pure-rand', 'vitest'],
    node: true,
  },
  examples: { modules: [], packages: ['lockstep'], node: false },
};

/**
 * The file that selects the default system. No other file outside `scenarios`, `exports` and `dev/bench` may
 * import a system.
 */
const DEFAULT_SYSTEM = 'runner/built-in/default-system.ts';

/** The only file of the centre, outside `exports`, that may import an extension. */
const EXTENSION_LIST = 'cli/extension-list.ts';

/**
 * The import restriction for tests: they must reach the default system as the CLI does, or through its
 * `testing` folders.
 */
const SYSTEM_IN_TESTS = {
  group: ['../**/scenarios/**', '!../**/testing/**'],
  message: `Import the system from ${DEFAULT_SYSTEM}.`,
};

/** The centre's quick tests pass without the extensions, and so do its test helpers and scripts. */
const EXTENSION_IN_QUICK_TESTS = {
  group: ['../**/extensions/**'],
  message: 'A quick test, helper or script that needs an extension belongs in that extension.',
};

/** These entry points re-export the names of extensions, which the centre must not use. */
const EXTENSION_BY_EXPORTS = {
  group: ['../**/exports/index.ts', '../**/exports/raft.ts'],
  message: 'This entry point re-exports extensions: import a name of the centre from its own folder.',
};

const LIST_OUTSIDE_MAIN = {
  group: ['**/extension-list.ts'],
  message: 'Only cli/main.ts imports the list of extensions: take them as a parameter.',
};

/** The helpers of the centre that import an extension. No quick test loads them. */
const HELPERS_WITH_EXTENSIONS = [
  'scenarios/input/haproxy/testing/observed-backends.ts',
  'scenarios/nodes/balancer/testing/mock-controller.ts',
];

const RELATIVE_OF_HOST = {
  name: 'node:path',
  importNames: ['relative'],
  message: 'A path that is printed or stored has forward slashes: use relativePath of reports/paths.ts.',
};

const PROGRAMS_IN_CHECK = {
  group: ['../**/programs/**', '!../**/programs/api/*'],
  message: 'check uses programs only through the files in extensions/programs/api/.',
};

const PROGRAMS_IN_AGENT = {
  group: ['../**/programs/**', '!../**/programs/api/compiled-await.ts'],
  message: "Every process of the user's tests loads this code, so it must not load extensions/programs/.",
};

/** The folders whose code runs on the simulated machine, which is Linux on every host. */
const ON_THE_MACHINE = [
  ...['os', 'node', 'runtime', 'services', 'properties', 'go/linux'].map(
    (folder) => `extensions/programs/${folder}`,
  ),
  ...['sqlite', 'redis'].map((database) => `extensions/programs/databases/${database}`),
];

/** The files in those folders that may use what depends on the host: the source of the truth, and real paths. */
const READS_THE_HOST = [
  'extensions/programs/os/linux/*.ts',
  'extensions/programs/node/fs/path.ts',
  'extensions/programs/runtime/{real-frame,program-options,modules/source-maps}.ts',
];

/** The documented properties may use the types of a controller's outputs, but none of its code and none of its state. */
const OUTSIDE_ONLY = [
  {
    group: ['../**/core/**'],
    allowImportNames: ['ControllerNote', 'JoinRequest', 'LeaderlessSettings', 'ListedController'],
    message: 'A specification sees a controller only through observation.ts.',
  },
  {
    regex: '^\\.\\./(\\.\\./)?[a-z]',
    allowImportNames: ['DeclaredProperty', 'goDuration'],
    message: 'A specification sees the simulation only through observation.ts.',
  },
];

/** The layers of `extensions/programs/`, each with the folders above it, which it must not import. */
const LAYERS_ABOVE = {
  os: ['node', 'databases', 'services', 'properties'],
  node: ['services', 'properties'],
};

/** The subfolders of `sim/`, from the lowest to the highest. Each imports only from those before it. */
const SIM_LAYERS = [
  ...['values', 'clock', 'random', 'plan', 'process'].map((folder) => `primitives/${folder}`),
  ...['faults/descriptor', 'faults/kinds', 'faults'],
  ...['spec', 'models', 'search'].map((folder) => `checks/linearizability/${folder}`),
  ...['checks/linearizability', 'checks/property'],
  ...['spec', 'state', 'network', 'nodes', 'limits', 'faults', 'events'].map((folder) => `world/${folder}`),
  ...['world', 'checks/fidelity', 'runs/trace', 'debugging/branch', 'debugging/witness', 'checks/acceptance'],
  ...['runs/results', 'checks/service', 'runs/input', 'checks/invariants', 'debugging/shrink', 'search'],
  ...['debugging/explain', 'consensus', 'system/definition', 'system/audit', 'system/generate', 'system'],
].map((folder) => `sim/${folder}`);

/** The files in which every run must be determined by its seed alone. */
const DETERMINISTIC = [
  ...['core', 'sim', 'scenarios'].map((folder) => `${folder}/**/*.ts`),
  'extensions/programs/runtime/generate-service-faults.ts',
  // The examples in subfolders are ordinary programs, which are exempt.
  'examples/*.ts',
];

/** The syntax that is forbidden in all files. */
const SYNTAX = [
  {
    selector: 'ObjectExpression > SpreadElement > ObjectExpression',
    message: 'Spreading an object literal hides excess fields from the type checker: write its fields out.',
  },
  {
    selector: 'TSAsExpression > TSAsExpression > TSUnknownKeyword',
    message: "A cast through 'unknown' bypasses type checking: narrow the value, or change the type.",
  },
  {
    selector:
      'CallExpression[callee.object.name="fc"][callee.property.name=/^(assert|check|sample|statistics)$/]' +
      ':not(:has(> ObjectExpression:has(> Property[key.name="seed"])))',
    message:
      'Without a seed, fast-check generates different values in every run: pass one, such as { seed: 1 }.',
  },
];

/**
 * Forbids some of the built-in system's vocabulary in generic code. A system supplies its own terms as data.
 *
 * @param {string} words The pattern of the words in strings.
 * @param {string} names The pattern of the identifiers.
 */
function withoutVocabulary(words, names) {
  return [
    `Literal[value=/\\b(${words})\\b/i]`,
    `TemplateElement[value.raw=/\\b(${words})\\b/i]`,
    `Identifier[name=/${names}/]`,
  ].map((selector) => ({
    // The simulator's index passes the names of `sim/consensus/` on.
    selector: `${selector}:not(ExportNamedDeclaration[source.value=/^..consensus\\W/] *)`,
    message:
      'Generic code must not use the vocabulary of the built-in system: let the system supply the term as data.',
  }));
}

const NO_CONTROLLER = withoutVocabulary('controllers?|ctrl\\d+', '^controller|(?<!Abort)Controller');
const NO_SYSTEM = [...NO_CONTROLLER, ...withoutVocabulary('voters?|leaders?', '[Vv]oter|[Ll]eader')];

/** The files that are exempt from {@link NO_SYSTEM}. */
const NAMES_SYSTEM = [
  DEFAULT_SYSTEM,
  EXTENSION_LIST,
  'runner/replay/recorded-trace.ts',
  'gates/documented-properties.ts',
  'gates/documented-plans.ts',
  // These commands and options concern only the built-in system.
  ...['cli/commands/check-config.ts', 'cli/compare/*.ts', 'cli/arguments/subcommands.ts'],
  ...['cli/arguments/examples.ts', 'cli/options/run-options.ts', 'cli/commands/replay/show-trace.ts'],
];

/**
 * @param {import('./dev/lint/allowed-imports.js').AllowedImports} allowed
 * @returns {import('oxlint').DummyRuleMap}
 */
function moduleRules(allowed) {
  return { 'lockstep/allowed-imports': ['error', allowed], 'lockstep/exported-doc': 'error' };
}

/**
 * @param {string} layer
 * @param {readonly string[]} above
 * @returns {import('oxlint').OxlintOverride}
 */
function layerRule(layer, above) {
  const group = above.map((folder) => `../**/${folder}/**`);
  const message = `extensions/programs/${layer} may not import from a higher layer: move the shared code to a lower layer.`;
  return {
    files: [`extensions/programs/${layer}/**/*.ts`],
    excludeFiles: TESTS,
    rules: { 'no-restricted-imports': ['error', { patterns: [{ group, message }] }] },
  };
}

/**
 * @param {readonly string[]} folders of the centre
 * @param {readonly (typeof SYSTEM_IN_TESTS)[]} others the further restrictions of their tests
 * @returns {import('oxlint').OxlintOverride}
 */
function quickTestRule(folders, others) {
  return {
    files: folders.flatMap((folder) => [...TESTS, '**/*.mjs'].map((files) => `${folder}/${files}`)),
    excludeFiles: ['**/*.slow.test.ts', '**/*.long.test.ts', ...HELPERS_WITH_EXTENSIONS],
    rules: {
      'no-restricted-imports': [
        'error',
        { patterns: [...others, EXTENSION_IN_QUICK_TESTS, EXTENSION_BY_EXPORTS] },
      ],
    },
  };
}

export default defineConfig({
  plugins: ['typescript', 'import'],
  jsPlugins: [
    { name: 'lockstep', specifier: './dev/lint/index.js' },
    // For `no-restricted-syntax`, which oxlint does not have natively.
    { name: 'eslint-js', specifier: 'oxlint-plugin-eslint' },
  ],
  categories: { correctness: 'off' },
  options: { typeAware: true, respectEslintDisableDirectives: false },
  ignorePatterns: [
    'dev/released/*/project/',
    // These programs import packages that the project does not install.
    'extensions/programs/compatibility/libraries/*.ts',
  ],
  rules: {
    'lockstep/file-names': 'error',
    'lockstep/no-inline-config': 'error',
    eqeqeq: 'error',
    // Naming a key beside a rest element is how a copy omits it.
    'no-unused-vars': [
      'error',
      { argsIgnorePattern: '^_', varsIgnorePattern: '^_$', ignoreRestSiblings: true },
    ],
    'import/no-cycle': ['error', { ignoreTypes: true }],
    'eslint-js/no-restricted-syntax': ['error', ...SYNTAX],
    'no-warning-comments': ['error', { terms: ['todo', 'fixme', 'xxx'], location: 'start' }],
  },
  overrides: [
    { files: ['**/*.ts', '**/*.tsx'], rules: SYNTACTIC_RULES },
    // The packages of `found` are installed only by a long job, so their types are unknown here.
    { files: ['**/*.ts', '**/*.tsx'], excludeFiles: ['dev/found/*/*.ts'], rules: TYPE_AWARE_RULES },
    { files: TESTS.map((tests) => `dev/found/${tests}`), rules: TYPE_AWARE_RULES },
    // The chunks of a bundle copy what they import from each other.
    {
      files: ['**/*.ts'],
      excludeFiles: [...TESTS, 'examples/**', 'dev/**'],
      rules: { 'import/no-mutable-exports': 'error' },
    },
    { files: TESTS, rules: { 'lockstep/named-results': 'error' } },
    { files: ['**/*.generated.ts'], rules: { 'max-lines': 'off' } },
    // A new extension may import nothing until it is listed.
    {
      files: ['extensions/**/*.ts'],
      excludeFiles: TESTS,
      rules: moduleRules({ modules: [], packages: [], node: false }),
    },
    ...Object.entries(ALLOWED_IMPORTS).map(([module, allowed]) => ({
      files: [`${module}/**/*.ts`, `${module}/**/*.tsx`],
      excludeFiles: TESTS,
      rules: moduleRules(allowed),
    })),
    {
      files: [EXTENSION_LIST],
      rules: moduleRules({
        modules: ['extensions/programs/commands', 'extensions/check', 'extensions/live/commands'],
        packages: [],
        node: false,
      }),
    },
    {
      files: [DEFAULT_SYSTEM],
      rules: moduleRules({ ...ALLOWED_IMPORTS.runner, modules: ['scenarios', 'exports'] }),
    },
    {
      files: [
        'sim',
        'reports',
        'runner',
        'extensions/check',
        'extensions/programs/commands',
        'platform',
        'cli',
        'gates',
      ].flatMap((module) => TESTS.map((tests) => `${module}/${tests}`)),
      rules: { 'no-restricted-imports': ['error', { patterns: [SYSTEM_IN_TESTS] }] },
    },
    quickTestRule(['sim', 'reports', 'platform', 'runner', 'cli', 'gates'], [SYSTEM_IN_TESTS]),
    quickTestRule(['core', 'scenarios', 'exports'], []),
    {
      files: ['examples/*/**/*.ts'],
      excludeFiles: TESTS,
      rules: moduleRules({
        modules: [],
        packages: ['bullmq', 'express', 'lockstep', 'pg', 'ws'],
        node: true,
      }),
    },
    // Forbid type-only cycles too. A type that two files share belongs in a file that both import.
    {
      files: [
        'cli',
        'runner',
        'extensions/check',
        'core',
        'gates',
        'extensions/live',
        'reports',
        'scenarios',
      ].map((folder) => `${folder}/**/*.ts`),
      excludeFiles: [...TESTS, 'extensions/check/experiments/**'],
      rules: { 'import/no-cycle': ['error', { ignoreTypes: false }] },
    },
    {
      files: ['extensions/check/**/*.ts'],
      excludeFiles: [...TESTS, 'extensions/check/experiments/**'],
      rules: { 'no-restricted-imports': ['error', { patterns: [PROGRAMS_IN_CHECK] }] },
    },
    {
      files: ['extensions/check/agent/**/*.ts'],
      excludeFiles: TESTS,
      rules: { 'no-restricted-imports': ['error', { patterns: [PROGRAMS_IN_AGENT] }] },
    },
    {
      files: ['runner', 'cli', 'gates', 'extensions/*/commands'].map((folder) => `${folder}/**/*.ts`),
      excludeFiles: TESTS,
      rules: {
        'no-restricted-imports': [
          'error',
          { paths: [RELATIVE_OF_HOST], patterns: [EXTENSION_BY_EXPORTS, LIST_OUTSIDE_MAIN] },
        ],
      },
    },
    {
      // These files pass the extensions on as a whole: to the command, and to a user's system.
      files: ['cli/main.ts', 'runner/system/load-system.ts'],
      rules: { 'no-restricted-imports': ['error', { paths: [RELATIVE_OF_HOST] }] },
    },
    {
      files: ['scenarios/properties/documented/*.ts'],
      excludeFiles: TESTS,
      rules: { 'no-restricted-imports': ['error', { patterns: OUTSIDE_ONLY }] },
    },
    ...Object.entries(LAYERS_ABOVE).map(([layer, above]) => layerRule(layer, above)),
    {
      files: ON_THE_MACHINE.map((folder) => `${folder}/**/*.ts`),
      excludeFiles: [...TESTS, ...READS_THE_HOST],
      rules: { 'lockstep/linux-machine': 'error' },
    },
    {
      files: ['sim/*/**/*.ts'],
      excludeFiles: [...TESTS, 'sim/format/**'],
      rules: { 'lockstep/layers': ['error', SIM_LAYERS] },
    },
    { files: DETERMINISTIC, excludeFiles: TESTS, rules: determinismRules(SYNTAX) },
    {
      files: ['sim/**/*.ts'],
      excludeFiles: TESTS,
      rules: determinismRules([...SYNTAX, ...NO_SYSTEM]),
    },
    {
      // Leaders and voters are the subject of this folder.
      files: ['sim/consensus/**/*.ts'],
      excludeFiles: TESTS,
      rules: determinismRules([...SYNTAX, ...NO_CONTROLLER]),
    },
    {
      files: [
        'reports',
        'runner',
        'extensions/check',
        'extensions/programs/commands',
        'platform',
        'cli',
        'gates',
      ].map((module) => `${module}/**/*.ts`),
      // The viewer has colours for the role names that most protocols use.
      excludeFiles: [...TESTS, ...NAMES_SYSTEM, 'reports/page/viewer/colours.ts'],
      rules: { 'eslint-js/no-restricted-syntax': ['error', ...SYNTAX, ...NO_SYSTEM] },
    },
    {
      // These files iterate over object literals, whose order is that of the source. User-supplied names that
      // would break this order are rejected. Freezing has the same result in any order.
      files: [
        'sim/primitives/values/deep-freeze.ts',
        'sim/faults/fault-table.ts',
        'sim/primitives/values/as-written.ts',
        'scenarios/input/configuration/node-settings.ts',
        'scenarios/input/trace/plan-requests.ts',
      ],
      rules: { 'lockstep/defined-order': 'off' },
    },
  ],
});
