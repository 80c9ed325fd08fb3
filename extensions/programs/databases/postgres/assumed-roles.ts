import { gap } from '../../../../sim/checks/property/claim.ts';
import { recordClaim } from '../../properties/audit/node-claims.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import type { Server } from './server.ts';

/*
 * A user that the schema does not name is assumed to be a superuser, and so bypasses row-level security. That is right only
 * for the owner of the tables, unless it is forced.
 */

/** An assumed role is a superuser without BYPASSRLS. */
const IS_DECLARED = 'not rolsuper or rolbypassrls';

/** Returns a JSON list of the roles for which the simulation is right, or null unless a table has row-level security. */
export const ROLES_WITH_KNOWN_POLICIES = `select (select json_agg(rolname) from pg_roles r
    where ${IS_DECLARED} or not exists (
      select from pg_class where relrowsecurity and (relforcerowsecurity or relowner <> r.oid)))::text
  where exists (select from pg_class where relrowsecurity)`;

const SECURING = /\b(?:enable|force)\s+row\s+level\s+security\b/i;
const FORCING = /(?<!\bno\s+)\bforce\s+row\s+level\s+security\b/i;

/** Keeps a run from passing in which a user has logged in that bypasses row-level security only by assumption. */
export async function doubtAssumedRoles(program: RunningProgram, server: Server): Promise<void> {
  const { users, knownRoles } = server;
  if (knownRoles === undefined) return;
  for (const user of users.difference(new Set(knownRoles))) {
    // A program may have created the role meanwhile.
    if ((await declaredRoles(server)).includes(user)) continue;
    const reason = `because the schema does not name the role ${user}, which is therefore a superuser`;
    const remedy =
      'Grant that role its rights in the schema. If no policy applies to it, create it with SUPERUSER BYPASSRLS.';
    recordClaim((node) => gap(`the row-level security of ${node}`, reason, remedy), program);
  }
}

/** Whether a statement turns row-level security on, as a migration at a program's start may. */
export function securesRows(statement: string): boolean {
  return SECURING.test(statement);
}

/** Updates the known roles for the statements with which the owner of a table turns row-level security on. */
export async function noteSecuredRows(
  server: Server,
  owner: string,
  statements: readonly string[],
): Promise<void> {
  const isExempt =
    !statements.some((each) => FORCING.test(each)) && server.knownRoles?.includes(owner) !== false;
  server.knownRoles = [...(await declaredRoles(server)), ...(isExempt ? [owner] : [])];
}

async function declaredRoles(server: Server): Promise<readonly string[]> {
  const names = await server.query(`select json_agg(rolname) from pg_roles where ${IS_DECLARED}`);
  return JSON.parse(names ?? '[]') as string[];
}
