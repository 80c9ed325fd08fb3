/** The globals of Node 20 to 26 that do not begin with a capital letter, without `eval` and `undefined`. */
const LOWER_CASE =
  `atob btoa clearImmediate clearInterval clearTimeout console crypto decodeURI decodeURIComponent encodeURI
  encodeURIComponent escape fetch global globalThis isFinite isNaN localStorage navigator parseFloat parseInt performance process
  queueMicrotask sessionStorage setImmediate setInterval setTimeout structuredClone unescape`.split(/\s+/);

const CANDIDATE = new RegExp(String.raw`\b(?:[A-Z]\w+|${LOWER_CASE.join('|')})\b`, 'g');

/** The names that the real global object has before any program has run. */
const GLOBAL_NAMES: ReadonlySet<string> = new Set(
  Object.getOwnPropertyNames(globalThis).filter(
    (name) => name.match(CANDIDATE)?.[0] === name && name !== 'Infinity' && name !== 'NaN',
  ),
);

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
