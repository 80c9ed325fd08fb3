import { PROGRAM_SUPPORT } from '../../exports/program-support.ts';
import type { ProgramSupport } from '../../platform/programs/program-support.ts';
import { knownSecrets } from '../../platform/secrets/secrets.ts';
import { traceLine } from '../../sim/index.ts';
import { tick } from '../../platform/watchdog/heartbeat.ts';
import { stoppable } from '../../platform/watchdog/stoppable.ts';
import { invisibly } from '../debug/visible-run.ts';

/** Loads and profiles a system's programs, if it has any, and returns the digest of their code. */
export const loadPrograms: ProgramSupport['load'] = (system, ...rest) => {
  system.observeTimersWith?.(stepInvisibly);
  // Every command and gate passes here before it runs a system or reads a stored run of it.
  knownSecrets().addRequests(traceLine(system.requests ?? {}), system.nodes);
  return PROGRAM_SUPPORT?.load(system, ...rest) ?? Promise.resolve('');
};

/** Steps a run without its output and its breakpoints. A step that never returns ends it, and a seed's run reports that. */
function stepInvisibly(step: () => boolean): void {
  const steps = (): void => {
    do tick();
    while (step());
  };
  invisibly(() => stoppable(steps, () => true, true));
}
