import type { SettingLine } from '../../sim/index.ts';
import type { ExitCode } from '../exit-code.ts';
import { exitCodeOfVerdict } from '../exit-code.ts';
import { notesOf } from '../../runner/files/scenario-loader.ts';
import type { Printer } from '../output/printer.ts';
import type { SimulationBackend } from '../../runner/backend/simulation-backend.ts';
import type { Request, Subcommand } from '../subcommand.ts';
import { OUTPUT_OPTIONS } from '../subcommand.ts';
import { withActualCommand } from '../../reports/index.ts';
import { outcomeLabel } from '../../reports/verdict/verdict-texts.ts';
import { resultOf, claimsOf, verdictOf } from '../../reports/verdict/verdict.ts';
import { pathValue } from '../options/values.ts';

/** The options of the `check-config` command. */
export interface CheckConfigRequest extends Request {
  readonly file: string;
  /** The further files of an HAProxy configuration, in their order. */
  readonly moreFiles?: readonly string[];
}

/**
 * Validates a configuration, and prints its findings and its effective settings. Settings that a start needs may be
 * missing without an error, because a file may hold only some of them.
 */
export function checkConfig(
  { file, moreFiles = [] }: CheckConfigRequest,
  show: Printer,
  backend: SimulationBackend,
): ExitCode {
  const {
    settings,
    lines,
    start,
    purpose,
    advice,
    ignored = [],
  } = backend.checkConfiguration(file, ...moreFiles);
  const verdict = verdictOf(claimsOf('gap', ignored.some(({ incomplete }) => incomplete) ? [file] : []));
  if (show.json) {
    show.document({
      schema: 1,
      file,
      verdict: resultOf(verdict, show.requiresComplete) === 'passed' ? 'sound' : 'incomplete',
      outcome: verdict.outcome,
      complete: verdict.isComplete,
      settings,
      ...(start && { start: { outcome: start.outcome, reasons: start.reasons } }),
      ...(ignored.length > 0 && { warnings: ignored }),
    });
  } else {
    const label = outcomeLabel(verdict.outcome, show.paint, verdict.isComplete ? 'SOUND' : 'INCOMPLETE');
    const summary = (start ?? purpose)?.summary;
    const head = `${label}  ${[file, ...moreFiles].join(', ')}${summary === undefined ? '' : `: ${summary}`}`;
    const notes = ignored.length === 0 ? [] : ['', ...notesOf(file, ignored)];
    // The defaults are those of a cluster.
    const shown = start?.outcome === 'alone' ? lines.filter(({ stated }) => stated) : lines;
    show.lines(
      show.quiet
        ? [head]
        : [head, ...notes, '', ...table(shown, show), ...(advice === undefined ? [] : ['', advice])],
    );
  }
  return exitCodeOfVerdict(verdict, show.requiresComplete);
}

function table(lines: readonly SettingLine[], show: Printer): string[] {
  const name = Math.max(...lines.map((line) => line.name.length));
  const value = Math.max(...lines.map((line) => line.value.length));
  return lines.map((line) => {
    const text = `  ${line.name.padEnd(name)}  ${line.value.padEnd(value)}`;
    return line.stated ? text.trimEnd() : show.paint.dim(`${text}  default`);
  });
}

/**
 * The subcommand `check-config`, which validates a controller's configuration and prints its effective
 * settings.
 */
export const CHECK_CONFIG: Subcommand<CheckConfigRequest> = {
  name: 'check-config',
  about: "validate a controller's configuration and print its effective settings",
  positionals: [
    ['<file>', "a controller's YAML, or an haproxy.cfg"],
    ['[more...]', "the further files of HAProxy's configuration, in their order"],
  ],
  takes: "the controller's configuration: check-config ctrl1.yaml",
  accepts: ['requireComplete', ...OUTPUT_OPTIONS],
  help: withActualCommand(`Example:
  npm run sim -- check-config /etc/ziti/ctrl1.yaml

Reads an unmodified OpenZiti or HAProxy file. If it is valid, the exit code is 0, and its settings are
printed: those of the file, and the defaults for the rest. Otherwise the exit code is 2, and each
error is reported with its line and column, the value found, the value expected, and a suggestion.
A valid file is INCOMPLETE if OpenZiti would not start, or if clients may not reach the leader.
docs/reference/configuration-reference.md lists every key. To see their effect, run a scenario with them:
--scenario slow-network --config /etc/ziti/ctrl1.yaml
`),
  read: ({ positionals: [file = '', ...more] }) => ({
    file: pathValue('check-config', file),
    ...(more.length > 0 && { moreFiles: more.map((each) => pathValue('check-config', each)) }),
  }),
  inputs: ({ file, moreFiles = [] }) => [file, ...moreFiles],
  execute: async (request, show, _host, loadBackend) => checkConfig(request, show, await loadBackend()),
};
