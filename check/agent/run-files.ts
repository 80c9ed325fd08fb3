import { Session } from 'node:inspector';
import type { Profiler } from 'node:inspector';
import type { RunFile } from './messages/messages.ts';
import { isUserFile, sources } from './stacks.ts';

let session: Session | undefined;

/**
 * Returns the user's source files of which a function has run since the last call. The first call returns what V8 still
 * knows of the time before it, and makes V8 count the calls of functions, which slows the process down.
 */
export function takeRunFiles(): readonly RunFile[] {
  if (session !== undefined) return runFiles(session, 'Profiler.takePreciseCoverage');
  session = new Session();
  session.connect();
  session.post('Profiler.enable');
  const atStart = runFiles(session, 'Profiler.getBestEffortCoverage');
  session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: false });
  return atStart;
}

function runFiles(inspector: Session, method: string): readonly RunFile[] {
  let scripts: readonly Profiler.ScriptCoverage[] = [];
  // A session in the same thread responds synchronously.
  inspector.post(method, (error, coverage) => {
    if (error === null)
      scripts = (coverage as Profiler.TakePreciseCoverageReturnType).result.filter(({ url }) =>
        isUserFile(url),
      );
  });
  return scripts.flatMap(({ url, functions: all }) => {
    const functions = all.flatMap(({ functionName, ranges }) =>
      (ranges[0]?.count ?? 0) > 0 ? functionName : [],
    );
    return functions.length === 0 ? [] : sources.filesOf(url).map((path) => ({ path, functions }));
  });
}
