import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';

/** The environment data key for the output paths. The worker threads of a campaign inherit its value. */
const OUTPUT_KEY = 'lockstep-output';

/** Registers the real files and folders that the current command writes, so that programs do not see them. */
export function setOutputPaths(paths: readonly string[]): void {
  setEnvironmentData(OUTPUT_KEY, paths);
}

/** Returns the paths that {@link setOutputPaths} has registered. */
export function outputPaths(): readonly string[] {
  return (getEnvironmentData(OUTPUT_KEY) ?? []) as readonly string[];
}
