import type { Unit } from '../../../programs/api/calls.ts';
import { statementsOf } from '../../../programs/api/sql.ts';
import type { Statement, Syntax } from '../../../programs/api/sql.ts';

/** What a server gets in place of a unit of an experiment whose effect no restore would undo. */
export interface Substitute {
  readonly bytes: Buffer;
  /** The command, if it fails. Otherwise it has been diverted, and its client gets the usual reply. */
  readonly blocked?: string;
}

/** A text that any server rejects, with an error that quotes it. */
export const blockedText = (command: string): string =>
  `Lockstep_blocks_${command.replace(/\W+/g, '_')}_during_experiments`;

/** Returns the first command in a unit of SQL that `effectOf` names. */
export function outsideStatement(
  { statements = [] }: Unit,
  syntax: Syntax,
  effectOf: (statement: Statement) => string | undefined,
): string | undefined {
  return statements
    .flatMap((text) => statementsOf(text, syntax))
    .map(effectOf)
    .find((command) => command !== undefined);
}
