import { HELPER_PACKAGE, THEN } from '../../api/compiled-await.ts';
import { currentProgramOrNull } from '../current.ts';
import type { SourceLocations } from '../modules/source-locations.ts';

/** The lines of the user's code that have led to a call. */
export interface UserStack {
  /** The last stack of the user's code on the way here, the innermost line first. */
  readonly stack: readonly string[];
  /**
   * The stack that has created the query, where `stack` may be another: a lazy query starts only when it is awaited. Null
   * means that it is unknown, and that `stack` is only inherited from a caller, a compiler's helper or an earlier `await`.
   */
  readonly createdAt?: readonly string[] | null | undefined;
}

/** The lines that are known to have made a call, the innermost first. */
export function exactStack({ stack, createdAt }: UserStack): readonly string[] {
  return createdAt === undefined ? stack : (createdAt ?? []);
}

/** The depth of the stack traces that are searched. Query builders put dozens of frames between the user's code and the socket. */
const MAX_FRAMES = 60;

/** Follows the user's code to a call that a library makes later. It must see the stack whenever a promise is created. */
export class StackFollower {
  /** Whether a compiler's helper has run since the user's code last did. */
  private isAfterHelper = false;

  /** Returns the lines of the user's code that are running, or that await the running code. Without any, the `current` ones stay. */
  follow(current: UserStack): UserStack {
    const sourceLocations = currentProgramOrNull()?.sourceLocations ?? null;
    if (sourceLocations === null) return current;
    const sites = callSites();
    const inProject = sites.filter((site) => !fileOf(site).includes('node_modules'));
    const lines = linesOf(inProject, sourceLocations);
    const stack = continues(current.stack, lines) ? current.stack : lines;
    const createdAt = this.exactLines(current, sites, inProject, sourceLocations);
    return { stack, createdAt: String(createdAt) === String(stack) ? undefined : createdAt };
  }

  /** Returns the lines without those of a compiler's helpers, or null if a helper starts a lazy query, whose line is lost. */
  private exactLines(
    current: UserStack,
    sites: readonly NodeJS.CallSite[],
    inProject: readonly NodeJS.CallSite[],
    sourceLocations: SourceLocations,
  ): readonly string[] | null {
    const isGenerated = (site: NodeJS.CallSite): boolean =>
      sourceLocations.isGenerated(fileOf(site), site.getLineNumber() ?? 0, site.getColumnNumber() ?? 0);
    const known = current.createdAt === null ? null : exactStack(current);
    const running = sites.filter((site) => !site.isAsync() && sourceLocations.isModule(fileOf(site)));
    const [innermost] = running;
    if (innermost !== undefined && (isGenerated(innermost) || HELPER_PACKAGE.test(fileOf(innermost)))) {
      this.isAfterHelper = true;
      return known;
    }
    const isInLibrary = !running.some((site) => inProject.includes(site));
    if (isInLibrary && this.isAfterHelper && THEN.test(running.at(-1)?.getFunctionName() ?? '')) return null;
    if (isInLibrary && known === null) return null;
    const lines = linesOf(
      inProject.filter((site) => !isGenerated(site)),
      sourceLocations,
    );
    if (continues(known ?? current.stack, lines)) return known;
    this.isAfterHelper = false;
    return lines;
  }
}

/** A framework creates further promises after the handler has returned, when only the outer lines of its stack are left. */
function continues(stack: readonly string[], lines: readonly string[]): boolean {
  return (
    lines.length === 0 ||
    (lines.length < stack.length && String(lines) === String(stack.slice(-lines.length)))
  );
}

const fileOf = (site: NodeJS.CallSite): string => site.getFileName() ?? '';

function callSites(): readonly NodeJS.CallSite[] {
  const format = Reflect.get(Error, 'prepareStackTrace');
  const limit = Error.stackTraceLimit;
  Error.stackTraceLimit = MAX_FRAMES;
  Error.prepareStackTrace = (_error, frames) => frames.filter((frame) => frame.getFileName());
  try {
    const frames: unknown = new Error('called here').stack;
    return Array.isArray(frames) ? (frames as NodeJS.CallSite[]) : [];
  } finally {
    Error.prepareStackTrace = format;
    Error.stackTraceLimit = limit;
  }
}

/**
 * The start of a constructed stack trace. Source mapping removes its frame unless the trace has no frame of
 * the program.
 */
const UNMAPPED = 'Error\n    at unmapped';

function linesOf(sites: readonly NodeJS.CallSite[], sourceLocations: SourceLocations): readonly string[] {
  const error = Object.create(Error.prototype) as Error;
  error.stack = sites.reduce(
    (stack, site) => `${stack}\n    at ${fileOf(site)}:${site.getLineNumber()}:${site.getColumnNumber()}`,
    UNMAPPED,
  );
  sourceLocations.restore(error);
  const { stack = UNMAPPED } = error;
  return stack.startsWith(UNMAPPED)
    ? []
    : Array.from(stack.matchAll(/^ +at (.*):\d+$/gm), ([, line = '']) => line);
}
