import { quoteLiteral } from '../../../../programs/databases/postgres/server.ts';
import { refillStatements } from '../../../../programs/databases/shared/contents/refill.ts';
import type { Tables } from '../../../experiment/flow/step.ts';
import type { PostgresSession } from './postgres-session.ts';

/** The bits of `tgtype` for INSERT and DELETE. */
const ON_INSERT_OR_DELETE = 4 | 8;

const anyOf = (tables: readonly string[]): string =>
  `any(array[${tables.map((table) => `to_regclass(${quoteLiteral(table)})`).join(', ')}]::oid[])`;

/** A DELETE, followed by an INSERT unless the table is to be empty. */
const refillOf = (target: Tables, table: string): readonly string[] =>
  refillStatements({ kind: 'postgres', tables: target }, [table]).slice(1);

/**
 * Returns the statements that replace the rows of some tables, with whatever privileges the session has. They must run in
 * one transaction, and leave no setting behind.
 *
 * @throws {Error} if they would fire a trigger
 */
export async function refill(
  session: PostgresSession,
  isSuperuser: boolean,
  target: Tables,
  tables: readonly string[],
): Promise<readonly string[]> {
  const statements = tables.flatMap((table) => refillOf(target, table));
  if (isSuperuser) return ['set local session_replication_role = replica', ...statements];
  const ofOthers = await session.query(
    `select 1 from pg_class where oid = ${anyOf(tables)} and not pg_has_role(relowner, 'usage')`,
  );
  return ofOthers === null ? asOwner(statements, anyOf(tables)) : asGrantee(session, target, tables);
}

/** An owner removes the foreign keys and disables the triggers, and then puts them back. */
function asOwner(statements: readonly string[], restored: string): readonly string[] {
  const obstacles = `create temporary table lockstep_obstacles on commit drop as
    select format('alter table %s drop constraint %I', conrelid::regclass, conname) as remove,
      format('alter table %s add constraint %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid)) as restore
    from pg_constraint where contype = 'f' and conparentid = 0 and (conrelid = ${restored} or confrelid = ${restored})
    union all
    select format('alter table %s disable trigger %I', tgrelid::regclass, tgname), format('alter table %s enable trigger %I', tgrelid::regclass, tgname)
    from pg_trigger where not tgisinternal and tgenabled = 'O' and tgrelid = ${restored}`;
  const run = (column: string): string =>
    `do $$ declare statement text; begin foreach statement in array array(select ${column} from lockstep_obstacles) loop execute statement; end loop; end $$`;
  return [obstacles, run('remove'), ...statements, run('restore')];
}

/**
 * Any other role also refills the tables that refer to these. It empties all in one statement and fills them in another,
 * because foreign keys are checked at the end of a statement.
 */
async function asGrantee(
  session: PostgresSession,
  target: Tables,
  tables: readonly string[],
): Promise<readonly string[]> {
  const all =
    await session.list(`with recursive refilled as (select oid from pg_class where oid = ${anyOf(tables)}
      union select conrelid from pg_constraint join refilled on confrelid = refilled.oid)
    select oid::regclass::text from refilled join pg_class using (oid) where relkind = 'r'`);
  const obstacle =
    all.find((table) => target[table] === undefined) ??
    (await session.query(
      `select tgrelid::regclass from pg_trigger where not tgisinternal and tgenabled <> 'D' and tgtype & ${ON_INSERT_OR_DELETE} > 0 and tgrelid = ${anyOf(all)}`,
    ));
  if (obstacle !== null)
    throw new Error(
      `only its owner can restore the table ${obstacle}, which has a trigger or cannot be read`,
    );
  const refills = all.map((table) => refillOf(target, table));
  return [refills.flatMap((each) => each.slice(0, 1)), refills.flatMap((each) => each.slice(1))]
    .filter((statements) => statements.length > 0)
    .map(
      (statements) =>
        `with ${statements.map((statement, at) => `step${at} as (${statement})`).join(', ')} select 1`,
    );
}
