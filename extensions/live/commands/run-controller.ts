import { resolve } from 'node:path';
import {
  PrometheusMonitor,
  RunningController,
  StartError,
  StateFileError,
} from '../../../extensions/live/index.ts';
import { withActualCommand } from '../../../reports/index.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import { interruptible } from '../../../runner/host/interrupt.ts';
import type { CommandHost } from '../../../cli/command-host.ts';
import { EXIT } from '../../../cli/exit-code.ts';
import type { ExitCode } from '../../../cli/exit-code.ts';
import { onlyPathValue, pathValue } from '../../../cli/options/values.ts';
import type { Request, Subcommand } from '../../../cli/subcommand.ts';
import { readLiveConfig } from './read-live-config.ts';

/** The options of the `controller` command. */
export interface ControllerRequest extends Request {
  /** The path of the controller's configuration. */
  readonly config: string;
  /** The file in which the controller's steps are recorded, or null for no recording. */
  readonly record: string | null;
}

/** Runs one controller until Ctrl-C or SIGTERM. SIGHUP makes it reload its certificates. */
export function runController({ config, record }: ControllerRequest, host: CommandHost): Promise<ExitCode> {
  let running: RunningController | undefined;
  const stopListening = host.onHangUp?.(() => void running?.onSighup());
  return interruptible(host, async (interrupt) => {
    const settings = {
      ...readLiveConfig(config, host),
      code: host.codeDigest,
      ...(record === null ? {} : { record: resolve(host.directory, record) }),
    };
    const write = (line: string): void => {
      host.stdout.write(`${line}\n`);
    };
    const controller = await RunningController.start(settings, write, new PrometheusMonitor()).catch(
      (error: unknown) => {
        throw startFailure(error, config, 'the controller cannot start');
      },
    );
    running = controller;
    const stopped = new Promise<null>((stop) => {
      interrupt.onPress(() => {
        stop(null);
      });
    });
    const reason = await Promise.race([controller.halted, stopped]);
    if (reason === null) await controller.handOver();
    await controller.stop();
    if (reason === null) return EXIT.passed;
    throw new CommandError('output', `the controller stopped because continuing would be unsafe: ${reason}`);
  }).finally(stopListening);
}

/**
 * Converts a start error that the operator can fix into a {@link CommandError}, and returns any other error
 * unchanged. `outcome` prefixes the message of a system call's error.
 */
export function startFailure(error: unknown, file: string, outcome: string): unknown {
  const position = { file };
  if (error instanceof StartError) return new CommandError('configuration', error.message, { position });
  if (error instanceof StateFileError)
    return new CommandError('configuration', error.message, { notes: [error.advice] });
  const { code, syscall } = error as NodeJS.ErrnoException;
  return syscall === undefined || code === undefined
    ? error
    : new CommandError('configuration', `${outcome}: ${(error as Error).message}`);
}

/** The subcommand `controller`, which runs one controller of a cluster on this machine until Ctrl-C. */
export const CONTROLLER: Subcommand<ControllerRequest> = {
  name: 'controller',
  about: 'run one controller of a cluster on this machine, until Ctrl-C',
  options: [['--record <FILE>', 'record each of its steps, for replay-recording']],
  accepts: ['config'],
  describes: { config: "the controller's YAML, in OpenZiti's format (required)" },
  help: withActualCommand(`Example:
  npm run sim -- controller --config ctrl1.yml

The controller is the one that is simulated, on real sockets, clocks and disks. See docs/real-machines/live.md.
`),
  read({ own: { record }, raw: { config } }) {
    if (config === undefined)
      throw new CommandError('usage', 'controller needs its configuration: controller --config ctrl1.yml');
    return {
      config: onlyPathValue('--config', config),
      record: typeof record === 'string' ? pathValue('--record', record) : null,
    };
  },
  inputs: ({ config }) => [config],
  execute: (request, _show, host) => runController(request, host),
};
