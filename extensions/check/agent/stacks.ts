import { createHook, executionAsyncResource } from 'node:async_hooks';
import { THEN } from '../../programs/api/compiled-await.ts';
import { contexts } from './context.ts';
import type { RequestContext } from './context.ts';
import { queryOriginOf, startAt } from './lazy-queries.ts';
import type { QueryOrigin, RunningFunction } from './lazy-queries.ts';
import type { WriteOrigin } from './messages/messages.ts';
import { SourceLines, pathOf } from './source-lines.ts';
import type { Position } from './source-lines.ts';

/**
 * The stack trace limit is high, because query builders put dozens of frames between the user's code and the socket.
 */
const MAX_FRAMES = 60;

/** The formatter of stack traces before any test runner or loader has replaced it. */
const NODE_FORMATTER: unknown = Reflect.get(Error, 'prepareStackTrace');

function callSites(limit: number): readonly NodeJS.CallSite[] {
  const usualFormat = Reflect.get(Error, 'prepareStackTrace');
  const usualLimit = Error.stackTraceLimit;
  Error.stackTraceLimit = limit;
  Error.prepareStackTrace = (_error, sites) => sites;
  try {
    const frames: unknown = new Error('called here').stack;
    return Array.isArray(frames) ? (frames as NodeJS.CallSite[]) : [];
  } finally {
    Error.prepareStackTrace = usualFormat;
    Error.stackTraceLimit = usualLimit;
  }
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

/** The file and the function of each caller, separated by a space, the innermost first. */
export function callerNames(limit = MAX_FRAMES): readonly string[] {
  return callSites(limit)
    .filter((site) => ![OWN_FILE, ''].includes(fileOf(site)))
    .map((site) => `${fileOf(site)} ${site.getFunctionName()}`);
}

/** Whether a script is the user's own, and no part of Node, of a package or of the agent. */
export const isUserFile = (file: string): boolean =>
  /^(?:\/|file:|\w:)/.test(file) &&
  !file.includes('node_modules') &&
  !file.replaceAll('\\', '/').endsWith(OWN_FILE);

/** The type of the async resource that ties a queued callback of a driver to its request. */
export const BOUND_CALLBACK = 'LockstepCallback';
/** The types of async resource that continue one piece of work. A socket, by contrast, serves many. */
const CONTINUATIONS = new Set(['PROMISE', 'TickObject', 'Microtask', 'Immediate', 'Timeout', BOUND_CALLBACK]);

/** The source lines of the user's scripts in this process. */
export const sources = new SourceLines(isUserFile);

/** A source line on a stack, with the script, the position and the name of its function. */
interface Frame {
  readonly line: string;
  readonly file: string;
  readonly start: string;
  readonly name: string;
}

/** What has led to some code of a request. */
interface Path extends QueryOrigin {
  readonly context: RequestContext;
  /** The user's frames; undefined if none is known. */
  readonly frames: readonly Frame[] | undefined;
}

/** The path to each continuation. A request may have several chains of them at once. */
const origins = new WeakMap<object, Path>();
const hook = createHook({
  init(_id, type, _trigger, resource: object) {
    const context = CONTINUATIONS.has(type) ? contexts.getStore() : undefined;
    if (context !== undefined) origins.set(resource, pathTo(context));
  },
});
let isFinding = false;

/**
 * Turns the recording of source lines on or off. It is slow, because it captures a stack trace for each promise and
 * callback of a request.
 */
export function findSources(isOn: boolean): void {
  isFinding = isOn;
  if (isOn) sources.prepare();
  if (isOn) hook.enable();
  else hook.disable();
}

/** Returns the user's lines that have led to the running code of a request, the innermost first. */
export function locate(context: RequestContext): Pick<WriteOrigin, 'stack' | 'createdAt'> {
  if (!isFinding) return { stack: [] };
  const { frames, createdAt } = pathTo(context);
  return { stack: frames ? linesOf(frames) : context.stack, ...(createdAt !== undefined && { createdAt }) };
}

/** Gives a lazy query the lines of the user's code that is creating it. Returns the query. */
export function locateQuery<Query extends Parameters<typeof startAt>[0]>(query: Query): Query {
  const context = isFinding ? contexts.getStore() : undefined;
  if (context === undefined) return query;
  const { frames, running } = currentStack();
  const outermost = frames.at(-1);
  if (outermost !== undefined && running.some(({ author }) => author === 'user'))
    startAt(query, linesOf([...frames, ...callersOf(outermost, inheritedPath(context)?.frames ?? [])]));
  return query;
}

/** Returns the user's frames, with the callers that await them, and all running functions outside Node and the agent. */
function currentStack(): { readonly frames: readonly Frame[]; readonly running: readonly RunningFunction[] } {
  const [frames, running]: [Frame[], RunningFunction[]] = [[], []];
  for (const site of callSites(MAX_FRAMES)) {
    const [file, line, column] = [fileOf(site), site.getLineNumber() ?? 0, site.getColumnNumber() ?? 0];
    if (file === '' || file === OWN_FILE || file.startsWith('node:')) continue;
    const source = isUserFile(file) ? sources.lineAt({ file, line, column }) : null;
    const start = `${site.getEnclosingLineNumber()}:${site.getEnclosingColumnNumber()}`;
    const name = site.getFunctionName() ?? '';
    const author = source !== null ? 'user' : isUserFile(file) ? 'generated' : 'library';
    if (source !== null) frames.push({ line: source, file, start, name });
    if (!site.isAsync()) running.push({ file, name, author });
  }
  return { frames, running };
}

function inheritedPath(context: RequestContext): Path | undefined {
  const origin = origins.get(executionAsyncResource());
  return origin?.context === context ? origin : undefined;
}

function pathTo(context: RequestContext): Path {
  const { frames, running } = currentStack();
  const inherited = inheritedPath(context);
  return {
    context,
    frames: withCallers(context, frames, inherited?.frames),
    ...queryOriginOf(running, inherited),
  };
}

/** Returns the user's frames on the current stack and their callers, or else those that have led to the running continuation. */
function withCallers(
  context: RequestContext,
  frames: readonly Frame[],
  inherited: readonly Frame[] | undefined,
): readonly Frame[] | undefined {
  const outermost = frames.at(-1);
  if (outermost === undefined) return inherited;
  // The callers of a query create their own promises before it is sent. They must not displace its line.
  if (!endsWith(context.stack, linesOf(frames))) context.stack = linesOf(frames);
  if (inherited === undefined) return frames;
  const whole = [...frames, ...callersOf(outermost, inherited)].slice(0, MAX_FRAMES);
  return endsWith(linesOf(inherited), linesOf(whole)) ? inherited : whole;
}

/**
 * Finds the callers of a frame among those that have led to its continuation, because V8 shows only the callers that
 * await a function directly. An `await` calls the `then` of a query itself. Any other function either resumes, or is a
 * callback that its own file has passed on.
 */
function callersOf({ file, start, name }: Frame, inherited: readonly Frame[]): readonly Frame[] {
  if (THEN.test(name)) return inherited;
  const resumed = inherited.findIndex((frame) => frame.file === file && frame.start === start);
  return inherited.slice(
    (resumed < 0 ? inherited.findLastIndex((frame) => frame.file === file) : resumed) + 1,
  );
}

const linesOf = (frames: readonly Frame[]): readonly string[] => frames.map(({ line }) => line);
const endsWith = (stack: readonly string[], callers: readonly string[]): boolean =>
  `,${stack.join()}`.endsWith(`,${callers.join()}`);

/** The lines of the user's code in a formatted stack trace, such as `/shop/src/store.ts:41`. */
export function userLinesIn(stack: string): readonly string[] {
  // Test runners and loaders apply their source maps when they format a stack.
  const isMapped = Reflect.get(Error, 'prepareStackTrace') !== NODE_FORMATTER || process.sourceMapsEnabled;
  return [...stack.matchAll(/^ +at (?:async )?(?:[^(\n]* \()?(.+):(\d+):(\d+)\)?$/gm)]
    .map(([, file = '', line, column]): Position => ({ file, line: Number(line), column: Number(column) }))
    .filter(({ file }) => isUserFile(file))
    .flatMap((position) =>
      isMapped ? `${pathOf(position.file)}:${position.line}` : (sources.lineAt(position) ?? []),
    );
}
