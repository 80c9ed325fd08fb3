import type { Variables } from '../project/env-file.ts';
import type { ServerRole } from '../project/server-variables.ts';
import type { LeftOut } from './from-tests/try-draft.ts';
import type { Draft, Workload } from './from-tests/workload.ts';

/**
 * The description of a service that is derived from its project's files. Paths are relative to the project's
 * folder.
 */
export interface Guess {
  /** The command for the simulation; null if no script can be followed to a Node program. */
  readonly start: string | null;
  /** Why scripts cannot be followed. Each is a sentence. */
  readonly startProblems: readonly string[];
  /** The commands that may start the service on the real machine, the likeliest first. */
  readonly startScripts: readonly string[];
  /** The workflow file whose test job was read, if there is one. */
  readonly workflow: string | null;
  /** Values from private files, which must not be written into the system. */
  readonly secrets: readonly string[];
  readonly port: number;
  readonly envFiles: readonly string[];
  /** The variables that are set in addition to those of the env files, or instead of them. */
  readonly env: Variables;
  readonly servers: readonly ServerRole[];
  /** For servers that no variable names, the port on which the code may expect them. */
  readonly localhost: Readonly<Partial<Record<ServerRole, number>>>;
  /** The name of the SQL database; empty if nothing names it. */
  readonly database: string;
  /** The MongoDB user and password, if variables of their own name them. */
  readonly mongoLogin: readonly [user: string, password: string] | null;
  /** The SQL files and folders that create the tables. */
  readonly schema: readonly string[];
  readonly migrate: string | null;
  /** Sentences about what the user may have to add to the system. */
  readonly missing: readonly string[];
  /** Those of them that are about the tables. */
  readonly tableProblems: readonly string[];
  /** Absent unless it has been derived from a run of the tests. */
  readonly workload?: Workload;
  /** The workloads to try. Until then, `workload` is the first of them. */
  readonly drafts?: readonly [Draft, ...Draft[]];
  readonly leftOut?: readonly LeftOut[];
}

/** The node name of each server, which is also its host name. */
export const NODE_NAMES: Readonly<Record<ServerRole, string>> = {
  postgres: 'db',
  mariadb: 'db',
  mongodb: 'mongo',
  redis: 'redis',
  mail: 'mail',
};
