import { doubt } from '../../../../sim/checks/property/obligations.ts';
import { recordObligation } from '../../properties/audit/node-obligations.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';

/**
 * Returns null unless a policy may restrict a role that the schema does not name. Otherwise, it returns a JSON list of the
 * roles for which the simulation is right: those that are declared, and an owner whom no policy restricts. An assumed
 * role is a superuser without BYPASSRLS.
 */
export const ROLES_WITH_KNOWN_POLICIES = `select (select json_agg(rolname) from pg_roles r
    where not rolsuper or rolbypassrls or not exists (
      select from pg_class where relrowsecurity and (relforcerowsecurity or relowner <> r.oid)))::text
  where exists (select from pg_class c where relrowsecurity and (relforcerowsecurity or exists (
    select from pg_policy where polrelid = c.oid and 0 = any (polroles))))`;

/** Keeps a run from passing in which a client bypasses row-level security only because its role is assumed. */
export function doubtAssumedRole(
  program: RunningProgram,
  user: string,
  known: readonly string[] | undefined,
): void {
  if (known === undefined || known.includes(user)) return;
  recordObligation(
    (node) =>
      doubt(
        `the row-level security of ${node}`,
        `because the schema does not name the role ${user}, which is therefore a superuser`,
        'Grant that role its rights in the schema. If no policy applies to it, create it with SUPERUSER BYPASSRLS.',
      ),
    program,
  );
}
