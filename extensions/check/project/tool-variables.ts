const OF_SHELLS = 'PATH|PWD|OLDPWD|SHLVL|_|HOME|EDITOR|TZ|TMPDIR|LD_PRELOAD|CI|(?:FORCE_|NO_|DEBUG_)?COLORS?';
const OF_PACKAGE_MANAGERS = 'NODE|INIT_CWD|PROJECT_CWD|(?:npm|pnpm|yarn|berry|corepack)_.*';
const OF_NODE =
  'NODE_(?!ENV$|CONFIG).*|UV_.*|(?:TSX|TS_NODE|ESBUILD|LOCKSTEP|PM2|NODEMON|TS_JEST|TINYPOOL|NYC|C8)(?:_.*)?';
const OF_TEST_RUNNERS =
  '(?:JEST|VITEST|MOCHA|TAP|AVA|CUCUMBER)(?:_.*)?|FORCE_TTY|TEST|DEV|PROD|SSR|MODE|BASE_URL|__.*';
const TOOL_VARIABLE = new RegExp(
  `^(?:${[OF_SHELLS, OF_PACKAGE_MANAGERS, OF_NODE, OF_TEST_RUNNERS].join('|')})$`,
  'i',
);

/** Whether a variable is set by a shell, a package manager, a loader or a test runner, and so says nothing about the service. */
export function isToolVariable(name: string): boolean {
  return TOOL_VARIABLE.test(name);
}
