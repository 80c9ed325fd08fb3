import { fileURLToPath } from 'node:url';
import { promiseHooks } from 'node:v8';
import { contexts } from './context.ts';

/**
 * The stack trace limit is high, because query builders put dozens of frames between the user's code and the socket.
 */
const MAX_FRAMES = 60;

function captureStack(limit: number, format?: (error: Error, frames: NodeJS.CallSite[]) => unknown): unknown {
  const usualFormat = Reflect.get(Error, 'prepareStackTrace');
  const usualLimit = Error.stackTraceLimit;
  Error.stackTraceLimit = limit;
  if (format !== undefined) Error.prepareStackTrace = format;
  try {
    return new Error('called here').stack;
  } finally {
    Error.prepareStackTrace = usualFormat;
    Error.stackTraceLimit = usualLimit;
  }
}

function callSites(limit: number): readonly NodeJS.CallSite[] {
  const frames = captureStack(limit, (_error, sites) => sites);
  return Array.isArray(frames) ? (frames as NodeJS.CallSite[]) : [];
}

const fileOf = (site: NodeJS.CallSite): string => (site.getFileName() ?? '').replaceAll('\\', '/');

/** The path of the agent's bundle, which contains all of its stack frames. */
const OWN_FILE = callSites(1).map(fileOf)[0] ?? '';

/** The files of the calling code, the innermost first, without those of the agent. */
export function callerFiles(limit = MAX_FRAMES): readonly string[] {
  return callSites(limit)
    .map(fileOf)
    .filter((file) => file !== '' && file !== OWN_FILE);
}

const isUserFile = (file: string): boolean =>
  /^(?:\/|file:|\w:)/.test(file) &&
  !file.includes('node_modules') &&
  !file.replaceAll('\\', '/').endsWith(OWN_FILE);

let stopLocating: (() => void) | null = null;
/** Caches the source lines for each list of positions in the compiled code. */
const mappedLines = new Map<string, readonly string[]>();

/**
 * Turns the recording of source lines on or off. It is slow, because it captures a stack trace for each promise of a
 * request.
 */
export function findSources(isOn: boolean): void {
  stopLocating?.();
  stopLocating = isOn ? (promiseHooks.onInit(locate) as () => void) : null;
}

/** Records the user's part of the current asynchronous stack in the context of the current request. */
export function locate(): void {
  const context = stopLocating === null ? undefined : contexts.getStore();
  if (context === undefined) return;
  const positions = callSites(MAX_FRAMES)
    .filter((site) => isUserFile(fileOf(site)))
    .map((site) => `${fileOf(site)}:${site.getLineNumber()}:${site.getColumnNumber()}`)
    .join();
  if (positions === '') return;
  const lines = mappedLines.get(positions) ?? sourceLines();
  mappedLines.set(positions, lines);
  // The callers of a query create their own promises before it is sent. They must not displace its line.
  if (!`,${context.stack.join()}`.endsWith(`,${lines.join()}`)) context.stack = lines;
}

/**
 * Returns the user's lines of the current stack. The stack is formatted first, because test runners and loaders apply
 * their source maps at that point.
 */
function sourceLines(): readonly string[] {
  return userLinesIn(String(captureStack(MAX_FRAMES)));
}

/** The lines of the user's code in a formatted stack trace, such as `/shop/src/store.ts:41`. */
export function userLinesIn(stack: string): readonly string[] {
  return [...stack.matchAll(/^ +at (?:async )?(?:[^(\n]* \()?(.+):(\d+):\d+\)?$/gm)]
    .filter(([, file = '']) => isUserFile(file))
    .map(([, file = '', line]) => `${file.startsWith('file:') ? fileURLToPath(file) : file}:${line}`);
}
