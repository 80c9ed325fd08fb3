/** The ways in which a service ends, in the words of a report. */
export const CRASH_MECHANISMS = {
  uncaughtException: 'nothing catches an exception',
  unhandledRejection: 'a promise is rejected, and has no handler',
  exit: 'the service ends its own process',
} as const;

/** Describes a crash from an `error` event. `emitter` is the name of the emitter's class. */
export function missingListener(emitter: string): string {
  const ofPool = emitter === 'Client' ? ", in pool.on('connect', …) if it comes from a pool of pg" : '';
  return `${emitter} emits an 'error' event that has no listener; try/catch does not help, so add .on('error', …) to it${ofPool}`;
}

/** Returns the name of the emitter in a description by {@link missingListener}, or undefined for any other. */
export function emitterOf(mechanism: string): string | undefined {
  return /^(\S+) emits an 'error' event/.exec(mechanism)?.[1];
}

/**
 * Describes how an uncaught error has ended a process. Node marks the error of an `error` event without a listener, by
 * a function that adds the emitter to its stack trace.
 */
export function mechanismOf(error: unknown, origin: NodeJS.UncaughtExceptionOrigin): string {
  const fields = Object(error) as Readonly<Record<symbol, () => string>>;
  const mark = Object.getOwnPropertySymbols(fields).find(
    ({ description }) => description === 'kEnhanceStackBeforeInspector',
  );
  if (mark === undefined) return CRASH_MECHANISMS[origin];
  return missingListener(
    /Emitted 'error' event on (\S+) instance/.exec(String(fields[mark]?.()))?.[1] ?? 'EventEmitter',
  );
}
