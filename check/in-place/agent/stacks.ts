import { fileURLToPath } from 'node:url';
import { promiseHooks } from 'node:v8';
import { contexts } from './context.ts';

/** Query builders put dozens of frames between the user's code and the socket. */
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

/** The agent is one bundled file. */
const OWN_FILE = callSites(1).map(fileOf)[0] ?? '';

/** The files of the calling code, the innermost first, without those of the agent. */
export function callerFiles(limit = MAX_FRAMES): readonly string[] {
  return callSites(limit)
    .map(fileOf)
    .filter((file) => file !== '' && file !== OWN_FILE);
}

const isUsers = (file: string): boolean =>
  /^(?:\/|file:|\w:)/.test(file) &&
  !file.includes('node_modules') &&
  !file.replaceAll('\\', '/').endsWith(OWN_FILE);

let stopLocating: (() => void) | null = null;
/** Source lines by the positions in the compiled code. */
const mappedLines = new Map<string, readonly string[]>();

/** Switches the search for source lines, which takes a stack trace for each promise of a request. */
export function findSources(isOn: boolean): void {
  stopLocating?.();
  stopLocating = isOn ? (promiseHooks.onInit(locate) as () => void) : null;
}

/** Notes in the current request's context which lines of the user's code are running, or await what is running. */
export function locate(): void {
  const context = stopLocating === null ? undefined : contexts.getStore();
  if (context === undefined) return;
  const positions = callSites(MAX_FRAMES)
    .filter((site) => isUsers(fileOf(site)))
    .map((site) => `${fileOf(site)}:${site.getLineNumber()}:${site.getColumnNumber()}`)
    .join();
  if (positions === '') return;
  const lines = mappedLines.get(positions) ?? sourceLines();
  mappedLines.set(positions, lines);
  // The callers of a query create their own promises before it is sent. They must not displace its line.
  if (!`,${context.stack.join()}`.endsWith(`,${lines.join()}`)) context.stack = lines;
}

/** Test runners and loaders apply their source maps when a stack trace is formatted. */
function sourceLines(): readonly string[] {
  return userLinesIn(String(captureStack(MAX_FRAMES)));
}

/** The lines of the user's code in a formatted stack trace, such as `/shop/src/store.ts:41`. */
export function userLinesIn(stack: string): readonly string[] {
  return [...stack.matchAll(/^ +at (?:async )?(?:[^(\n]* \()?(.+):(\d+):\d+\)?$/gm)]
    .filter(([, file = '']) => isUsers(file))
    .map(([, file = '', line]) => `${file.startsWith('file:') ? fileURLToPath(file) : file}:${line}`);
}
