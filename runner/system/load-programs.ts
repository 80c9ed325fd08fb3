import { PROGRAM_SUPPORT } from '../../exports/program-support.ts';
import type { ProgramSupport } from '../../platform/programs/program-support.ts';

/** Loads and profiles a system's programs, if it has any, and returns the digest of their code. */
export const loadPrograms: ProgramSupport['load'] = (...input) =>
  PROGRAM_SUPPORT?.load(...input) ?? Promise.resolve('');
