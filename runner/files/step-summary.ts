import { appendFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { printable } from '../../reports/index.ts';
import { reasonOf } from '../host/command-error.ts';
import type { Host } from '../host/host.ts';
import { ProtectedFiles } from './protected-files.ts';
import { maskText } from '../../platform/secrets/secrets.ts';

/** The environment variable that names the file of a GitHub Actions step summary. */
const VARIABLE = 'GITHUB_STEP_SUMMARY';

/**
 * Adds a report to the summary of a workflow's step, if there is one. A result must not get lost with it, so a file that cannot
 * be written only causes a warning. `inputs`: files that must not be changed.
 */
export function addStepSummary(lines: readonly string[], host: Host, inputs: readonly string[]): void {
  const { environment, directory, progress } = host;
  const file = environment[VARIABLE] ?? '';
  if (file === '') return;
  const path = resolve(directory, file);
  try {
    if (new ProtectedFiles(inputs, directory).has(path))
      throw new Error('it is a file that the command reads');
    appendFileSync(path, markdownOf(lines));
  } catch (error) {
    progress.warning(`cannot write to ${VARIABLE}: ${reasonOf(error)}`);
  }
}

/** Wraps lines in a Markdown code fence that is longer than any run of backticks in them. */
function markdownOf(lines: readonly string[]): string {
  const text = printable(maskText(lines.join('\n')));
  const longest = Math.max(2, ...[...text.matchAll(/`+/g)].map(([ticks]) => ticks.length));
  const fence = '`'.repeat(longest + 1);
  return `### Lockstep\n\n${fence}text\n${text}\n${fence}\n\n`;
}
