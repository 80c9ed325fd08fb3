import { PROGRAMS } from '../extensions/programs/support/program-support.ts';
import type { ProgramSupport } from '../platform/programs/program-support.ts';

/** What the runner needs for the nodes that `program`, `postgres` and the like create; null without that extension. */
export const PROGRAM_SUPPORT: ProgramSupport | null = PROGRAMS;
