import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';

/** The key under which a worker thread learns of the main thread's inspector, through which debuggers reach it too. */
const INHERITED = 'lockstep.inspector';

let isExpected = false;

/** Whether the inspector is listening, so that a debugger can stop this thread. Node may be built without one. */
export function isInspectorOpen(): boolean {
  if (getEnvironmentData(INHERITED) === true) return true;
  return process.features.inspector && process.getBuiltinModule('node:inspector').url() !== undefined;
}

/** Starts worker threads that know whether the inspector is listening. */
export function withInheritedInspector<R>(startThreads: () => R): R {
  const before = getEnvironmentData(INHERITED);
  setEnvironmentData(INHERITED, isInspectorOpen());
  try {
    return startThreads();
  } finally {
    setEnvironmentData(INHERITED, before);
  }
}

/** Sets whether the inspector will be opened later, so that code which is compiled before then needs source maps. */
export function expectDebugger(expects: boolean): void {
  isExpected = expects;
}

/** Whether code that is compiled now needs a source map for a debugger. */
export function needsSourceMaps(): boolean {
  return isExpected || isInspectorOpen();
}
