import type { RunningProgram } from './running-program.ts';

/** Enough frames to get from the simulator, through a client library, to the project's own code. */
const MAX_FRAMES = 24;

const origins = new WeakMap<object, Error>();

/** Remembers the code that has set a timer or used a socket. Its stack is formatted only if a report needs it. */
export function recordOrigin({ sourceLocations }: RunningProgram, resource: object): void {
  if (sourceLocations === null) return;
  const limit = Error.stackTraceLimit;
  Error.stackTraceLimit = MAX_FRAMES;
  origins.set(resource, new Error());
  Error.stackTraceLimit = limit;
}

/** Returns the source line that a timer or a socket comes from, as ` (app.js:3:7)`, or nothing if it is unknown. */
export function formatOrigin({ sourceLocations }: RunningProgram, resource: object | undefined): string {
  const origin = resource && origins.get(resource);
  if (origin === undefined || sourceLocations === null) return '';
  const place = sourceLocations.firstOwnLocation(origin) ?? sourceLocations.locationsIn(origin)[0];
  return place === undefined ? '' : ` (${place.replace(/^.*node_modules\//, '')})`;
}
