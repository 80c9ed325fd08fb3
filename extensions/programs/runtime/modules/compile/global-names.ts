/**
 * Matches the globals that a module cannot declare, the variables of CommonJS that `node -e` makes global, and the
 * internals of tools such as test runners.
 */
const NOT_VARIABLES = /^(?:Infinity|NaN|eval|exports|module|require|undefined|_.*|.*\W.*)$/;

/** The names that the real global object has before any program has run. */
const GLOBAL_NAMES: ReadonlySet<string> = new Set(
  Object.getOwnPropertyNames(globalThis).filter((name) => !NOT_VARIABLES.test(name)),
);

const LOWER_CASE = [...GLOBAL_NAMES].filter((name) => !/^[A-Z]\w/.test(name));

const CANDIDATE = new RegExp(String.raw`\b(?:[A-Z]\w+|${LOWER_CASE.join('|')})\b`, 'g');

/** Returns whether a name is a global for which each program has its own variable. */
export function isGlobalName(name: string): boolean {
  return GLOBAL_NAMES.has(name);
}

/** Returns the names of all globals, for code that may access any of them through `eval`. */
export function allGlobalNames(): readonly string[] {
  return [...GLOBAL_NAMES];
}

/**
 * Returns the names of the globals that occur in the code. Words in comments and strings match too, which
 * does no harm.
 */
export function globalsMentioned(code: string): readonly string[] {
  return [...new Set(code.match(CANDIDATE))].filter(isGlobalName);
}
