import type { SettingLine } from '../../sim/index.ts';
import type { ExitCode } from '../exit-code.ts';
import { EXIT } from '../exit-code.ts';
import { notesOf } from '../../runner/files/scenario-loader.ts';
import type { Printer } from '../output/printer.ts';
import type { SimulationBackend } from '../../runner/backend/simulation-backend.ts';
import type { Request, Subcommand } from '../subcommand.ts';
import { OUTPUT_OPTIONS } from '../subcommand.ts';
import { withActualCommand } from '../../reports/index.ts';
import { pathValue } from '../options/values.ts';

/** The options of the `check-config` command. */
export interface CheckConfigRequest extends Request {
  readonly file: string;
}

/**
 * Validates a controller's configuration, and prints its effective settings and whether a real controller
 * would start with it. Settings that a start needs may be missing without an error, because a file may hold
 * only some of them.
 */
export function checkConfig(
  { file }: CheckConfigRequest,
  show: Printer,
  backend: SimulationBackend,
): ExitCode {
  const { settings, lines, start, purpose, ignored = [] } = backend.checkConfiguration(file);
  if (show.json) {
    const started = start === undefined ? {} : { start: { outcome: start.outcome, reasons: start.reasons } };
    const warnings = ignored.length === 0 ? {} : { warnings: ignored };
    show.document({ schema: 1, file, verdict: 'sound', settings, ...started, ...warnings });
    return EXIT.passed;
  }
  const { green, yellow } = show.paint;
  const verdict =
    start?.outcome === 'refused' || purpose?.isMet === false ? yellow('INCOMPLETE') : green('SOUND');
  const summary = (start ?? purpose)?.summary;
  const head = `${verdict}  ${file}${summary === undefined ? '' : `: ${summary}`}`;
  if (show.quiet) {
    show.lines([head]);
    return EXIT.passed;
  }
  const reasons = start?.reasons.map((reason) => `  ${reason}`) ?? [];
  const notes = notesOf(file, ignored);
  show.lines([head, ...reasons, ...(notes.length === 0 ? [] : ['', ...notes]), '', ...table(lines, show)]);
  return EXIT.passed;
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
  positionals: [['<file>', "a controller's YAML, or an haproxy.cfg"]],
  takes: "the controller's configuration: check-config ctrl1.yaml",
  accepts: OUTPUT_OPTIONS,
  help: withActualCommand(`Example:
  npm run sim -- check-config /etc/ziti/ctrl1.yaml

Reads an unmodified OpenZiti or HAProxy file. If it is valid, the exit code is 0, and its settings are
printed: those of the file, and the defaults for the rest. Otherwise the exit code is 2, and each
error is reported with its line and column, the value found, the value expected, and a suggestion.
docs/configuration-reference.md lists every key. To see their effect, run a scenario with them:
--scenario slow-network --config /etc/ziti/ctrl1.yaml
`),
  read: ({ positionals: [file = ''] }) => ({ file: pathValue('check-config', file) }),
  inputs: ({ file }) => [file],
  execute: (request, show, _host, backend) => checkConfig(request, show, backend),
};
