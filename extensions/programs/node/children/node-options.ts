import { optionWithConsequence } from '../../runtime/start/node-arguments.ts';
import { unsupported } from '../unsupported/unsupported.ts';

/** Ends the run if a child process or a thread gets an option of `node` that matters, because it runs with its parent's. */
export function refuseNodeOptions(execArgv: readonly string[]): void {
  const option = optionWithConsequence(execArgv);
  if (option !== undefined)
    unsupported(
      `the option ${option} of node for a child process or a thread`,
      "Leave it out, or give it to the program's own command.",
      refuseNodeOptions,
    );
}
