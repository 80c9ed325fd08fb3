import { quoteLiteral } from '../../../../programs/databases/postgres/server.ts';

/** The statement by which a superuser switches off foreign keys and triggers. */
const SUPERUSER_STATEMENT = 'set session_replication_role = replica';
const CLEARED_TABLE = /(?<=^|;)delete from only ([^;]+)/g;

/**
 * Adapts the statements of a restore to a role that owns the tables, but is no superuser. It removes the foreign keys and
 * disables the triggers of the restored tables, and puts them back in the same transaction.
 */
export function asOwner(statements: string): string {
  const tables = Array.from(
    statements.matchAll(CLEARED_TABLE),
    ([, table = '']) => `to_regclass(${quoteLiteral(table)})`,
  );
  if (!statements.includes(SUPERUSER_STATEMENT)) return statements;
  const restored = `any(array[${tables.join(', ')}]::oid[])`;
  const obstacles = `create temporary table lockstep_obstacles on commit drop as
    select format('alter table %s drop constraint %I', conrelid::regclass, conname) as remove,
      format('alter table %s add constraint %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid)) as restore
    from pg_constraint where contype = 'f' and conparentid = 0 and (conrelid = ${restored} or confrelid = ${restored})
    union all
    select format('alter table %s disable trigger %I', tgrelid::regclass, tgname), format('alter table %s enable trigger %I', tgrelid::regclass, tgname)
    from pg_trigger where not tgisinternal and tgenabled = 'O' and tgrelid = ${restored}`;
  const run = (column: string): string =>
    `do $$ declare statement text; begin foreach statement in array array(select ${column} from lockstep_obstacles) loop execute statement; end loop; end $$`;
  return [obstacles, run('remove'), statements.replace(SUPERUSER_STATEMENT, ''), run('restore')].join(';');
}
