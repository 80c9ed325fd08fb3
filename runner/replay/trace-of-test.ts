import { shellQuote } from '../../reports/index.ts';
import { CommandError } from '../host/command-error.ts';

/** What the header of a trace holds that a gate over drawn values has written: only the test can make its run. */
export interface TestConfiguration {
  readonly system: 'gate';
  /** The value from which the run follows. */
  readonly drawn: unknown;
  /** The command that runs the test alone. Older traces do not have it. */
  readonly command?: string;
}

/** Whether a header's configuration is that of such a gate. */
export function isTestConfiguration(value: unknown): value is TestConfiguration {
  return (
    typeof value === 'object' &&
    value !== null &&
    'drawn' in value &&
    'system' in value &&
    value.system === 'gate'
  );
}

/** Says how the trace of a test is replayed. */
export function testOnly({ command }: TestConfiguration, file: string): CommandError {
  const run = typeof command === 'string' ? command : 'npx vitest run';
  return new CommandError('trace', 'this run comes from a test, which replays it', {
    position: { file },
    notes: [`Replay it with: LOCKSTEP_REPLAY=${shellQuote(file)} ${run}`],
  });
}
