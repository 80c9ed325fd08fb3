import { resolve } from 'node:path';
import { withLoadStatus } from '../platform/programs/load-status.ts';
import type { SimulationBackend } from '../runner/backend/simulation-backend.ts';
import { MAX_YAML_BYTES } from '../runner/files/input-file.ts';
import { receivePipes } from '../runner/files/input-pipe.ts';
import { CommandError, messageOf } from '../runner/host/command-error.ts';
import type { CommandHost } from './command-host.ts';
import { EXIT, exitCodeOf } from './exit-code.ts';
import type { ExitCode } from './exit-code.ts';
import { readRequest } from './arguments/read-request.ts';
import { loadSubcommands } from './arguments/subcommands.ts';
import { buildAndRuntime } from '../runner/host/build-name.ts';
import { Printer } from './output/printer.ts';
import { terminalProgress } from './progress/terminal-progress.ts';
import { setOutputPaths } from '../platform/programs/output-paths.ts';
import type { Extension } from './extension.ts';
import { useSecretsOf } from '../platform/secrets/secrets.ts';

/** Executes the request in the arguments, prints the result, and returns the exit code. Never throws. */
export async function command(
  argv: readonly string[],
  host: CommandHost,
  backend: SimulationBackend | (() => Promise<SimulationBackend>),
  extensions: readonly Extension[] = [],
): Promise<ExitCode> {
  useSecretsOf(host.directory);
  // Until the options are parsed, only the presence of --json decides how an error is shown.
  let show = new Printer({ json: argv.includes('--json'), quiet: false }, host);
  try {
    const colours = !show.json && host.stdout.isTerminal && (host.environment['NO_COLOR'] ?? '') === '';
    const subcommands = await loadSubcommands(argv, extensions);
    const version = argv.includes('--verbose') ? buildAndRuntime(host) : host.version;
    const reading = readRequest(argv, { version, colours, subcommands });
    if (reading.kind !== 'request') {
      if (reading.json) show.document({ schema: 1, [reading.kind]: reading.text.trimEnd() });
      else host.stdout.write(reading.text);
      return EXIT.passed;
    }
    const { request } = reading;
    const action = await reading.loadAction();
    const loadBackend = typeof backend === 'function' ? backend : () => Promise.resolve(backend);
    const inputs = action.inputs?.(request) ?? [];
    show = new Printer(request, host, inputs);
    setOutputPaths(outputsOf(request).map((path) => resolve(host.directory, path)));
    // Ctrl-C pressed while all this was loading is handled by the launcher, before the work begins.
    await host.yieldNow();
    await receivePipes(inputs, action.maxInputBytes ?? MAX_YAML_BYTES, host);
    const progress = terminalProgress(show, host);
    return await withLoadStatus(
      (line) => progress.status(line),
      () => action.execute(request, show, { ...host, progress }, loadBackend),
    );
  } catch (error) {
    const known =
      error instanceof CommandError
        ? error
        : new CommandError('internal', `internal error in Lockstep: ${messageOf(error)}`, { cause: error });
    show.error(known);
    return exitCodeOf(known.kind);
  }
}

/** The values of `--out` and `--junit`, for the commands that have them. */
function outputsOf(request: object): string[] {
  return ['out', 'junit']
    .map((name): unknown => Reflect.get(request, name))
    .filter((path) => typeof path === 'string');
}
