import { IS_READABLE, OF_USERS } from '../../../experiments/state/postgres-catalog.ts';
import type { Checksums } from '../data-guard.ts';
import type { SchemaObjects } from '../initial-state.ts';
import type { PostgresSession } from './postgres-session.ts';

/** The first id of an object that `initdb` has not created. */
export const FIRST_USER_OID = 16_384;

const TABLE_DEFINITION = `concat(
  array(select attname || ' ' || format_type(atttypid, atttypmod) from pg_attribute where attrelid = c.oid and attnum > 0 and not attisdropped order by attnum),
  array(select conname from pg_constraint where conrelid = c.oid order by 1))`;

const OBJECTS = `select format('drop %s if exists %s cascade', replace(type, 'composite ', ''), identity), definition from (
    select tableoid, oid, ${TABLE_DEFINITION} from pg_class c where relnamespace <> 'pg_toast'::regnamespace and ${OF_USERS}
    union all select tableoid, oid, array(select enumlabel from pg_enum where enumtypid = t.oid order by 1)::text
      from pg_type t where typtype in ('e', 'd', 'r') and oid >= ${FIRST_USER_OID}
    union all select tableoid, oid, md5(prosrc) from pg_proc where oid >= ${FIRST_USER_OID}
    union all select tableoid, oid, '' from pg_namespace where nspname !~ '^pg_'
    union all select tableoid, oid, '' from pg_extension
    union all select tableoid, oid, '' from pg_policy
    union all select tableoid, oid, '' from pg_trigger where not tgisinternal
  ) objects (class, id, definition), pg_identify_object(class, id, 0)`;

const CONTENT_QUERIES = `select format('select %L, %s from only %s t', oid::regclass,
    case relkind when 'S' then 'concat(last_value, is_called)' else 'concat(sum(hashtextextended(row(t.*)::text, 0)))' end, oid::regclass)
  from pg_class c where relkind in ('r', 'm', 'S') and relispopulated and ${OF_USERS} and ${IS_READABLE}`;

const PROPERTIES = `with this as (select * from pg_database where datname = current_database())
  select 'its privileges', concat(datdba, datacl, array(select concat(relowner, relacl) from pg_class c where relacl is not null and ${OF_USERS} order by oid)) from this
  union all select 'its settings', concat(datconnlimit, datistemplate, array(select concat(setrole, setconfig) from pg_db_role_setting where setdatabase = this.oid order by 1)) from this
  union all select 'its schema', md5(array(select objects::text from (${OBJECTS}) objects order by 1)::text)`;

async function pairs(session: PostgresSession, query: string): Promise<ReadonlyMap<string, string>> {
  const json = await session.query(`select json_object_agg(key, value) from (${query}) pairs (key, value)`);
  return new Map(Object.entries(JSON.parse(json ?? '{}') as Record<string, string>));
}

/** Reads the checksums of a session's database: of each table and sequence that it may read, and of its properties. */
export async function checksumsOf(session: PostgresSession): Promise<Checksums> {
  return pairs(session, [PROPERTIES, ...(await session.list(CONTENT_QUERIES))].join(' union all '));
}

/** The objects in a session's database. */
export function objectsOf(session: PostgresSession): SchemaObjects {
  return { list: () => pairs(session, OBJECTS), drop: (statement) => session.query(statement) };
}
