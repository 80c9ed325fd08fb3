import type { OpenTrace } from '../../../runner/backend/simulation-backend.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import type { YieldNow } from '../../../runner/host/slices.ts';
import { moment } from '../../../sim/format/text/number-format.ts';
import type { Micros } from '../../../sim/index.ts';
import type { ShowTraceRequest } from './show-request.ts';

/**
 * Repeats the run of a trace, and returns the stacks of all goroutines at a time.
 *
 * @throws {CommandError} if the run cannot be repeated, or no Go program runs at that time
 */
export async function goroutineLines(
  { file, nodes }: Pick<ShowTraceRequest, 'file' | 'nodes'>,
  at: Micros,
  { prepared, changed }: Pick<OpenTrace, 'prepared' | 'changed'>,
  yieldNow: YieldNow,
): Promise<readonly string[]> {
  if (changed !== undefined) {
    const message = `${changed} or a file that it uses has changed, so the run cannot be repeated to list its goroutines`;
    throw new CommandError('divergence', message, { position: { file } });
  }
  const snapshot = await prepared.goroutinesAt?.(at, yieldNow);
  const programs = snapshot?.programs.filter(({ node }) => nodes.length === 0 || nodes.includes(node)) ?? [];
  if (snapshot === undefined || programs.length === 0) {
    const named = nodes.length === 0 ? '' : ` named ${nodes.join(' or ')}`;
    throw new CommandError(
      'usage',
      `--goroutines needs a Go program, and none${named} runs at ${moment(at)}`,
    );
  }
  const time = `${moment(snapshot.at)}${snapshot.at < at ? ', the end of the run' : ''}`;
  return programs
    .flatMap(({ node, lines }) => [
      '',
      `${node} at ${time}`,
      ...(lines.length === 0 ? ['no goroutine waits'] : lines).map((line) => `  ${line}`),
    ])
    .slice(1);
}
