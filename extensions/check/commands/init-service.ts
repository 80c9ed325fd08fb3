import type { CommandHost } from '../../../cli/command-host.ts';
import { EXIT } from '../../../cli/exit-code.ts';
import type { ExitCode } from '../../../cli/exit-code.ts';
import type { Printer } from '../../../cli/output/printer.ts';
import { withActualCommand } from '../../../reports/index.ts';
import { setUpService } from '../setup/set-up-service.ts';

/** The command `init service`, which writes a system around the project's own service. */
export async function initService(show: Printer, host: CommandHost): Promise<ExitCode> {
  const { systemFile, guess, port } = await setUpService(host);
  if (show.json)
    show.document({
      schema: 1,
      files: guess === null ? [] : [systemFile],
      port,
      missing: guess?.missing ?? [],
    });
  else show.notes(['', `Next: ${withActualCommand('npm run sim -- check')} -- TEST COMMAND`]);
  return EXIT.passed;
}
