import { originalOf, replaceExpression } from './mutation.ts';
import type { Mutation } from './mutation.ts';

/** The global in which a thread remembers the probes that it has logged. */
export const REACHED = '__reachedProbes';

/**
 * Returns the source with a probe, which appends its number to a log when the mutation's expression is first
 * evaluated. A probe imports nothing, so that it also works in the threads and processes that a test starts.
 */
export function withProbe(source: string, mutation: Mutation, number: number, log: string): string {
  const append = `globalThis.process?.getBuiltinModule('fs').appendFileSync(${JSON.stringify(log)}, '${number}\\n')`;
  const probe = `(globalThis.${REACHED} ??= [])[${number}] ??= (${append}, true)`;
  return replaceExpression(source, mutation, `${probe}, ${originalOf(mutation)}`);
}

/**
 * Returns the test files that reached a probe.
 *
 * @param log a line for each test file, followed by a line for each probe that it reached
 */
export function filesThatReach(log: string, number: number): string[] {
  const files = new Set<string>();
  let current: string | undefined;
  for (const line of log.split('\n'))
    if (!/^\d*$/.test(line)) current = line;
    else if (line === String(number) && current !== undefined) files.add(current);
  return [...files];
}
