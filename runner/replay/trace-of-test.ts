import { packageManagerFor } from '../../reports/package-manager.ts';
import { withVariables } from '../../reports/index.ts';
import { CommandError } from '../host/command-error.ts';

/** The configuration in the header of a trace from a fast-check gate. Only its test can repeat the run. */
export interface TestConfiguration {
  readonly system: 'gate';
  /** The generated value that determines the run. */
  readonly drawn: unknown;
  /** The command that runs the test alone. A trace may lack it. */
  readonly command?: string;
}

/** Whether a header's configuration is that of a fast-check gate. */
export function isTestConfiguration(value: unknown): value is TestConfiguration {
  return (
    typeof value === 'object' &&
    value !== null &&
    'drawn' in value &&
    'system' in value &&
    value.system === 'gate'
  );
}

/** Returns the error that tells the user how to replay a test's trace. */
export function testOnlyError({ command }: TestConfiguration, file: string): CommandError {
  const run = typeof command === 'string' ? command : `${packageManagerFor().exec} vitest run`;
  return new CommandError('trace', 'this run comes from a test, which replays it', {
    position: { file },
    notes: [`Replay it with: ${withVariables({ LOCKSTEP_REPLAY: file }, run)}`],
  });
}
