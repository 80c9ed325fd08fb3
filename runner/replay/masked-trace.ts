import { missingSecrets, unmaskData } from '../../platform/secrets/secrets.ts';
import type { Trace } from '../../sim/index.ts';
import { traceLine } from '../../sim/index.ts';
import { CommandError } from '../host/command-error.ts';

/** A trace as it is read from a file. */
export interface StoredTrace extends Trace {
  /** The variables whose values the file does not hold. Absent if there are none. */
  readonly secrets?: readonly string[];
}

/**
 * Gives the markers of a trace the current values of their secrets. It does so on each access, because the system that the
 * header names may know more env files.
 */
export function withSecrets(trace: Trace, secrets: readonly string[]): StoredTrace {
  const { events } = trace;
  return {
    ...trace,
    secrets,
    events: { count: events.count, at: (index) => unmaskData(events.at(index)) },
    get header() {
      return unmaskData(trace.header);
    },
    get footer() {
      return unmaskData(trace.footer);
    },
  };
}

/**
 * Checks that the run of a trace has the secrets that its requests need.
 *
 * @throws {CommandError} of kind `trace`, with the names of the missing variables
 */
export function expectSecretsOfHeader({ header, secrets }: StoredTrace, file: string): void {
  const missing = secrets === undefined ? null : missingSecrets(traceLine(header));
  if (missing !== null) throw new CommandError('trace', missing, { position: { file } });
}
