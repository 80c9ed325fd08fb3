import type { CommandHost } from '../../../../../cli/command-host.ts';
import { runController } from '../../../commands/run-controller.ts';
import { supervise } from './supervisor.ts';

/* This program is `lockstep controller --config ctrl.yml`, without the launcher and the parsing of arguments. */

export { changeFiles } from './file-changes.ts';
export { loseData } from './supervisor.ts';

/** The parts of the host that this command uses. */
const host: Partial<CommandHost> = {
  directory: '/',
  environment: process.env,
  codeDigest: '',
  stdout: { isTerminal: false, stream: null, write: (text: string) => console.log(text.trimEnd()) },
  onInterrupt(action: () => void): () => void {
    process.on('SIGTERM', action);
    return () => process.off('SIGTERM', action);
  },
};

void supervise(() => runController({ config: 'ctrl.yml', record: null }, host as CommandHost));
