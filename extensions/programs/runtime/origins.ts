import { currentProgramOrNull } from './current.ts';
import type { RunningProgram } from './running-program.ts';

/** Enough frames to get from the simulator, through a client library, to the project's own code. */
const MAX_FRAMES = 24;

const origins = new WeakMap<object, Error>();

/** Remembers the code that has set a timer or used a socket. Its stack is formatted only if a report needs it. */
export function recordOrigin({ sourceLocations }: RunningProgram, resource: object): void {
  if (sourceLocations !== null) origins.set(resource, captureStack());
}

/**
 * Returns the source line that the current program is executing. If that is in a package, the lines follow from which
 * other packages and the project have called it. It is empty if the stack has only code of Node.
 */
export function currentLine(): string {
  const places = currentProgramOrNull()?.sourceLocations?.locationsIn(captureStack()) ?? [];
  const owners = places.map((place) => /^.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(place)?.[1] ?? '');
  const last = owners.includes('') ? owners.indexOf('') : owners.length;
  const shown = places.filter((_, at) => at <= last && owners.indexOf(owners[at] ?? '') === at);
  return shown.map(shortPlace).join(', from ');
}

/** Returns the source line that a timer or a socket comes from, as ` (app.js:3:7)`, or nothing if it is unknown. */
export function formatOrigin({ sourceLocations }: RunningProgram, resource: object | undefined): string {
  const origin = resource && origins.get(resource);
  if (origin === undefined || sourceLocations === null) return '';
  const place = sourceLocations.firstOwnLocation(origin) ?? sourceLocations.locationsIn(origin)[0];
  return place === undefined ? '' : ` (${shortPlace(place)})`;
}

/** Returns what {@link recordOrigin} has remembered of a resource. */
export function originOf(resource: object): Error | undefined {
  return origins.get(resource);
}

/** Returns an error with the current stack. */
export function captureStack(maxFrames = MAX_FRAMES): Error {
  const limit = Error.stackTraceLimit;
  Error.stackTraceLimit = maxFrames;
  const error = new Error();
  Error.stackTraceLimit = limit;
  return error;
}

function shortPlace(place: string): string {
  return place.replace(/^.*node_modules\//, '');
}
