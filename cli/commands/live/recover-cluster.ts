import { resolve } from 'node:path';
import { recoverController } from '../../../live/index.ts';
import type { RecoveryPlan } from '../../../live/index.ts';
import { COMMAND } from '../../../reports/index.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import type { CommandHost } from '../../command-host.ts';
import { EXIT } from '../../exit-code.ts';
import type { ExitCode } from '../../exit-code.ts';
import type { Show } from '../../output/show.ts';
import { readLocation } from './read-location.ts';
import { startFailure } from './run-controller.ts';

/** A recovery or a restore of a stopped controller. */
interface RecoveryRequest {
  readonly config: string;
  /** The file of a backup; null: the controller's own state is used. */
  readonly backup: string | null;
  /** The question is answered already. */
  readonly isConfirmed: boolean;
}

/** Says what may be lost, asks, and makes a stopped controller the only member of a new cluster. */
export async function recoverCluster(
  { config, backup, isConfirmed }: RecoveryRequest,
  show: Show,
  host: CommandHost,
): Promise<ExitCode> {
  const confirm = async ({ text }: RecoveryPlan): Promise<boolean> => {
    for (const line of text.split('\n')) show.aside(line);
    return isConfirmed || (await host.ask?.('Continue? Type yes: '))?.trim() === 'yes';
  };
  const source = backup === null ? null : resolve(host.directory, backup);
  const recovered = await recoverController(readLocation(config, host), source, confirm).catch(
    (error: unknown) => {
      throw startFailure(error, config, 'nothing was recovered');
    },
  );
  if (recovered === null)
    throw new CommandError('usage', 'nothing was changed', {
      notes: ['To continue, type yes in a terminal, or add --yes.'],
    });
  const { term, index, dropped, kept } = recovered;
  if (show.json) show.document({ schema: 1, data: { term, index, dropped, kept } });
  else if (!show.quiet)
    show.lines([
      '',
      kept === null ? 'Done.' : `Done. The previous state is kept in ${kept}.`,
      `Start this controller: ${COMMAND} controller --config ${config}`,
      'Then start each other one with an empty dataDir. If it still has its old one, rename that and keep it.',
    ]);
  return EXIT.passed;
}
