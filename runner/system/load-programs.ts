import { PROGRAM_SUPPORT } from '../../exports/program-support.ts';
import type { ProgramSupport } from '../../platform/programs/program-support.ts';
import { knownSecrets } from '../../platform/secrets/secrets.ts';
import { traceLine } from '../../sim/index.ts';

/** Loads and profiles a system's programs, if it has any, and returns the digest of their code. */
export const loadPrograms: ProgramSupport['load'] = (system, ...rest) => {
  // Every command and gate passes here before it runs a system or reads a stored run of it.
  knownSecrets().addRequests(traceLine(system.requests ?? {}), system.nodes);
  return PROGRAM_SUPPORT?.load(system, ...rest) ?? Promise.resolve('');
};
