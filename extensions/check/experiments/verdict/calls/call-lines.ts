import type { Call } from '../../lab/actor.ts';
import type { ReportedCall } from '../finding.ts';

/** Matches a file that is named like a layer of data access, or is at most three levels deep in such a folder. */
const ADAPTER_FILE =
  /[\\/](?:db|databases?|adapters?|storage|repositor(?:y|ies)|dao)(?:[\\/][^\\/]+){1,3}$|(?:[\\/]db|(?:database|adapter|repository)\w*)\.\w+$/i;

const fileOf = (line: string): string => line.slice(0, line.lastIndexOf(':'));

/** Finds the line that has made a call, and the handler's line if that is another one. `all` are calls of the same code. */
export function linesOf(
  call: Call,
  all: readonly Call[],
): Pick<ReportedCall, 'source' | 'handler' | 'isApproximate'> {
  const withBestStack = (each: Call): Call => ({ ...each, stack: each.createdAt ?? each.stack });
  const lines = linesIn(withBestStack(call), all.map(withBestStack));
  return call.createdAt === null && lines.source !== null ? { ...lines, isApproximate: true } : lines;
}

function linesIn({ stack }: Call, all: readonly Call[]): Pick<ReportedCall, 'source' | 'handler'> {
  const passing = (line: string): readonly Call[] => all.filter((call) => call.stack.includes(line));
  // A line through which different statements pass is in a wrapper around the driver.
  const isWrapper = (line: string): boolean => new Set(passing(line).map(({ shape }) => shape)).size > 1;
  const source = stack.find((line) => !isWrapper(line)) ?? stack[0];
  if (source === undefined) return { source: null, handler: null };

  const callers = stack.slice(stack.indexOf(source)).filter((line) => fileOf(line) !== fileOf(source));
  const handler = callers.find((line) => !ADAPTER_FILE.test(fileOf(line)) && !isPlumbing(line, all));
  const isInAdapter = ADAPTER_FILE.test(fileOf(source)) || entriesInto(fileOf(source), all).size > 1;
  return { source, handler: isInAdapter ? (handler ?? null) : null };
}

/** The lines of other files from which a file is called. A handler has one, whereas an adapter has several. */
function entriesInto(file: string, all: readonly Call[]): ReadonlySet<string> {
  return new Set(
    all.flatMap(({ stack }) => {
      const outermost = stack.findLastIndex((line) => fileOf(line) === file);
      return outermost < 0 ? [] : (stack[outermost + 1] ?? []);
    }),
  );
}

/** Whether a line calls several files on behalf of several lines, as a wrapper around all functions does. */
function isPlumbing(line: string, all: readonly Call[]): boolean {
  const neighbours = (offset: number): readonly string[] =>
    all.flatMap(({ stack }) =>
      stack.flatMap((each, at) => (each === line ? (stack[at + offset] ?? []) : [])),
    );
  return new Set(neighbours(-1).map(fileOf)).size > 2 && new Set(neighbours(1)).size > 1;
}
