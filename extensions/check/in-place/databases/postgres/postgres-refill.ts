import { quoteIdentifier, quoteLiteral, refillStatements } from '../../../../programs/api/postgres.ts';
import type { PostgresRows } from '../../../../programs/api/postgres.ts';
import type { Tables } from '../../../experiments/flow/step.ts';
import { firstColumn } from './postgres-session.ts';
import type { Queryable } from './postgres-session.ts';

/** The bits of `tgtype` for INSERT and DELETE. */
const ON_INSERT_OR_DELETE = 4 | 8;

/** The locks on tables in which another transaction may have locked rows. */
const ROW_LOCKERS = `select 1 from pg_locks join pg_database d on d.oid = database
  where datname = current_database() and pid <> pg_backend_pid() and mode in ('RowShareLock', 'RowExclusiveLock')`;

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
  session: Queryable,
  isSuperuser: boolean,
  target: Tables,
  tables: readonly string[],
): Promise<readonly string[]> {
  const statements = tables.flatMap((table) => refillOf(target, table));
  if (isSuperuser) {
    const isLocked = (await session.query(`${ROW_LOCKERS} and relation = ${anyOf(tables)}`)) !== null;
    return [
      'set local session_replication_role = replica',
      ...(isLocked ? tables.flatMap((table) => refillDifferences(target, table)) : statements),
    ];
  }
  const ofOthers = await session.query(
    `select 1 from pg_class where oid = ${anyOf(tables)} and not pg_has_role(relowner, 'usage')`,
  );
  return ofOthers === null ? asOwner(statements, anyOf(tables)) : asGrantee(session, target, tables);
}

/** Replaces only the rows that differ, and so does not wait for those that the idle transaction of a test has locked. */
function refillDifferences(target: Tables, table: string): readonly string[] {
  const rows = target[table] ?? '[]';
  const [first] = (JSON.parse(rows) as Partial<PostgresRows>).text ?? [];
  if (first === undefined) return refillOf(target, table);
  const columns = Object.keys(first).map(quoteIdentifier).join(', ');
  const [current, wanted] = [table, 'lockstep_rows'].map(
    (name) => `select row(t.*)::text from only ${name} t`,
  );
  return [
    `create temporary table lockstep_rows (like ${table} including generated)`,
    ...refillOf({ lockstep_rows: rows }, 'lockstep_rows'),
    `delete from only ${table} t where row(t.*)::text in (${current} except all ${wanted})`,
    `insert into ${table} (${columns}) overriding system value select ${columns}
      from (select (text::lockstep_rows).* from (${wanted} except all ${current}) missing (text)) t`,
    'drop table lockstep_rows',
  ];
}

/** An owner removes the foreign keys and disables the triggers, and then puts them back. */
function asOwner(statements: readonly string[], restored: string): readonly string[] {
  const obstacles = `create temporary table lockstep_obstacles as
    select format('alter table %s drop constraint %I', conrelid::regclass, conname) as remove,
      format('alter table %s add constraint %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid)) as restore
    from pg_constraint where contype = 'f' and conparentid = 0 and (conrelid = ${restored} or confrelid = ${restored})
    union all
    select format('alter table %s disable trigger %I', tgrelid::regclass, tgname), format('alter table %s enable trigger %I', tgrelid::regclass, tgname)
    from pg_trigger where not tgisinternal and tgenabled = 'O' and tgrelid = ${restored}`;
  const run = (column: string): string =>
    `do $$ declare statement text; begin foreach statement in array array(select ${column} from lockstep_obstacles) loop execute statement; end loop; end $$`;
  return [obstacles, run('remove'), ...statements, run('restore'), 'drop table lockstep_obstacles'];
}

/**
 * Any other role also refills the tables that refer to these. It empties all in one statement and fills them in another,
 * because foreign keys are checked at the end of a statement.
 */
async function asGrantee(
  session: Queryable,
  target: Tables,
  tables: readonly string[],
): Promise<readonly string[]> {
  const all = await firstColumn(
    session,
    `with recursive refilled as (select oid from pg_class where oid = ${anyOf(tables)}
      union select conrelid from pg_constraint join refilled on confrelid = refilled.oid)
    select oid::regclass::text from refilled join pg_class using (oid) where relkind = 'r'`,
  );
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
