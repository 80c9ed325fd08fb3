import { resolve } from 'node:path';
import { recoverController } from '../../../extensions/live/index.ts';
import type { RecoveryPlan } from '../../../extensions/live/index.ts';
import { COMMAND } from '../../../reports/index.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import type { CommandHost } from '../../../cli/command-host.ts';
import { EXIT } from '../../../cli/exit-code.ts';
import type { ExitCode } from '../../../cli/exit-code.ts';
import type { Printer } from '../../../cli/output/printer.ts';
import { readLiveConfig } from './read-live-config.ts';
import { startFailure } from './run-controller.ts';

/** The options for recovering a stopped controller, or for restoring it from a backup. */
interface RecoveryRequest {
  readonly config: string;
  /** The path of a backup file, or null to use the controller's own state. */
  readonly backup: string | null;
  /** Whether `--yes` has confirmed the recovery in advance. */
  readonly isConfirmed: boolean;
  /** The ids of further clusters that the new one replaces. */
  readonly replaces: readonly string[];
}

/**
 * Makes a stopped controller the only member of a new cluster, after showing what may be lost and asking for
 * confirmation.
 */
export async function recoverCluster(
  { config, backup, isConfirmed, replaces }: RecoveryRequest,
  show: Printer,
  host: CommandHost,
): Promise<ExitCode> {
  const confirm = async ({ text }: RecoveryPlan): Promise<boolean> => {
    for (const line of text.split('\n')) show.aside(line);
    return isConfirmed || (await host.prompt?.('Continue? Type yes: '))?.trim() === 'yes';
  };
  const source = backup === null ? null : resolve(host.directory, backup);
  const recovered = await recoverController(readLiveConfig(config, host), source, confirm, {
    replaces,
  }).catch((error: unknown) => {
    throw startFailure(error, config, 'nothing was recovered');
  });
  if (recovered === null)
    throw new CommandError('usage', 'nothing was changed', {
      notes: ['To continue, type yes in a terminal, or add --yes.'],
    });
  const { term, index, dropped, kept, cluster } = recovered;
  if (show.json) show.document({ schema: 1, data: { term, index, dropped, kept, cluster } });
  else if (!show.quiet)
    show.lines([
      '',
      kept === null ? 'Done.' : `Done. The previous state is kept in ${kept}.`,
      `The id of the new cluster is ${cluster}.`,
      `Start this controller: ${COMMAND} controller --config ${config}`,
      'Then start each other one with an empty dataDir. If it still has its old one, rename that and keep it.',
    ]);
  return EXIT.passed;
}
