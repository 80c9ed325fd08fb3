import { changeDocument, changeReport, changeVerdict } from '../../../reports/index.ts';
import { testChange } from '../../../runner/changed/test-change.ts';
import { inputsOfRun } from '../../../runner/files/inputs.ts';
import { interruptible } from '../../../runner/host/interrupt.ts';
import { formatCount } from '../../../sim/format/text/number-format.ts';
import { exitCodeOfVerdict } from '../../exit-code.ts';
import type { ChangeCommand } from '../../options/command-request.ts';
import type { Action } from '../../subcommand.ts';
import { RUN } from '../run/run-command.ts';

/** The action for `--changed`. The first run that fails is reported like any single run. */
export const CHANGED: Action<ChangeCommand> = {
  inputs: inputsOfRun,
  async execute(request, show, host, loadBackend) {
    const backend = await loadBackend();
    const result = await interruptible(host, (interrupt) => testChange(request, host, backend, interrupt));
    if ('options' in result) {
      const { options, seed, passed } = result;
      show.notes([`a run has failed, after ${formatCount(passed, 'run')} that passed`]);
      const run = {
        ...request,
        ...options,
        command: 'run',
        seed,
        trace: false,
        coverage: false,
        junit: null,
      } as const;
      return RUN.execute(run, show, host, loadBackend);
    }
    if (show.json) show.document(changeDocument(result, show.requiresComplete));
    else show.lines(changeReport(result, show.paint).slice(0, show.quiet ? 1 : undefined));
    return exitCodeOfVerdict(changeVerdict(result), show.requiresComplete);
  },
};
