import { Session } from 'node:inspector';
import type { Profiler } from 'node:inspector';
import { isUserFile, sources } from './stacks.ts';

let session: Session | undefined;

/**
 * Returns the user's source files of which a function has run since the last call. The first call only makes V8 count
 * the calls of functions, which slows the process down.
 */
export function takeRunFiles(): readonly string[] {
  if (session === undefined) {
    session = new Session();
    session.connect();
    session.post('Profiler.enable');
    session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: false });
    return [];
  }
  let scripts: readonly Profiler.ScriptCoverage[] = [];
  // A session in the same thread responds synchronously.
  session.post('Profiler.takePreciseCoverage', (error, coverage) => {
    if (error === null) scripts = coverage.result;
  });
  return scripts
    .filter(
      ({ url, functions }) => isUserFile(url) && functions.some(({ ranges }) => (ranges[0]?.count ?? 0) > 0),
    )
    .flatMap(({ url }) => sources.filesOf(url));
}
