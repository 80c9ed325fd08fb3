import type { SchemaParts } from './schema.ts';

/** How the text of a column is compared. */
export type ColumnKind = 'boolean' | 'number' | 'json' | 'array' | 'text';

/** A column that can be written. */
export interface PostgresColumn {
  readonly name: string;
  readonly kind: ColumnKind;
  /** The sequence that supplies its default, if it is an integer. */
  readonly sequence: string | null;
}

/** The result of {@link CATALOG}. Names of tables and sequences are quoted as SQL needs it. */
export interface PostgresCatalog extends Omit<SchemaParts, 'tables'> {
  readonly version: string;
  readonly tables: readonly { readonly name: string; readonly columns: readonly PostgresColumn[] }[];
  /** The materialized views that hold rows and may be refreshed, each after those that it selects from. */
  readonly materializedViews: readonly string[];
  /** The triggers that fire even in the role of a replica. */
  readonly persistentTriggers: readonly (readonly [table: string, trigger: string, mode: string])[];
}

/** An SQL condition that selects the users' rows of `pg_class c`. */
export const OF_USERS = `c.relpersistence <> 't' and c.relnamespace::regnamespace::text not in ('pg_catalog', 'information_schema')`;

/** An SQL condition that selects the rows of `pg_class c` that the current role may read. */
export const IS_READABLE = `has_table_privilege(c.oid, 'select') and has_schema_privilege(c.relnamespace, 'usage')`;

/** An expression that changes with each table, view and column that is created or dropped. */
export const CATALOG_VERSION = `(select count(*) || ' ' || coalesce(max(xmin::text::bigint) filter (where relkind <> 'm'), 0) || ' ' || coalesce(sum(oid::bigint) filter (where relkind = 'm'), 0)
  from pg_class where relkind in ('r', 'v', 'm') and relispopulated and relpersistence <> 't')`;

const list = (query: string): string =>
  `(select coalesce(json_agg(item order by item::text), '[]') from (${query}) items (item))`;

const COLUMN = `json_build_object('name', attname,
  'kind', case when t.typcategory = 'B' then 'boolean' when t.typcategory = 'N' then 'number' when t.typcategory = 'A' then 'array'
    when coalesce(nullif(t.typbasetype, 0), t.oid) in ('json'::regtype, 'jsonb'::regtype) then 'json' else 'text' end,
  'sequence', case when atttypid in ('int2'::regtype, 'int4'::regtype, 'int8'::regtype) then coalesce(
    pg_get_serial_sequence(c.oid::regclass::text, attname),
    (select min(seqrelid::regclass::text) from pg_attrdef d
      join pg_depend on classid = 'pg_attrdef'::regclass and objid = d.oid join pg_sequence on seqrelid = refobjid
      where adrelid = c.oid and adnum = attnum)) end)`;

const TABLES = `select json_build_object('name', c.oid::regclass::text, 'columns', json_agg(${COLUMN} order by attnum))
  from pg_class c join pg_attribute on attrelid = c.oid and attnum > 0 and not attisdropped and attgenerated = ''
  join pg_type t on t.oid = atttypid where relkind = 'r' and ${OF_USERS} and ${IS_READABLE} group by c.oid`;

const DEFINITIONS = `select json_build_array(relname, pg_get_viewdef(c.oid)) from pg_class c where relkind = 'v' and ${OF_USERS}
  union all select json_build_array(inhparent::regclass::text, 'select from ' || inhrelid::regclass::text)
    from pg_inherits join pg_class c on c.oid = inhrelid where relkind in ('r', 'p')
  union all select json_build_array(proname, case when prosrc = '' then pg_get_functiondef(p.oid) else prosrc end)
    from pg_proc p join pg_language l on l.oid = prolang
    where p.oid >= 16384 and prokind in ('f', 'p') and lanname not in ('c', 'internal')`;

const REFERENCES = `select json_build_array(conrelid::regclass::text, confrelid::regclass::text) from pg_constraint where contype = 'f'`;

const UNCOMPARED = `select to_json(case relkind when 'm' then 'materialized view ' else 'foreign table ' end || relname)
    from pg_class c where relkind in ('m', 'f') and ${OF_USERS}
  union all select to_json('unreadable table ' || relname) from pg_class c where relkind = 'r' and ${OF_USERS} and not (${IS_READABLE})
  union all select to_json('large objects'::text) where exists (select from pg_largeobject_metadata)`;

const PERSISTENT_TRIGGERS = `select json_build_array(tgrelid::regclass::text, quote_ident(tgname),
  case tgenabled when 'A' then 'always' else 'replica' end) from pg_trigger where tgenabled in ('A', 'R')`;

const MATERIALIZED_VIEWS = `(with recursive sources (view, source) as (
    select oid, oid from pg_class where relkind = 'm' and relispopulated and pg_has_role(relowner, 'usage')
    union select view, refobjid from sources join pg_rewrite r on ev_class = source
      join pg_depend on classid = 'pg_rewrite'::regclass and objid = r.oid and refclassid = 'pg_class'::regclass)
  select to_json(array(select view::regclass::text from sources group by view order by count(*), 1)))`;

/** A query for the {@link PostgresCatalog} of the current database. */
export const CATALOG = `select json_build_object('version', ${CATALOG_VERSION}, 'tables', ${list(TABLES)},
  'definitions', ${list(DEFINITIONS)}, 'references', ${list(REFERENCES)}, 'uncompared', ${list(UNCOMPARED)},
  'materializedViews', ${MATERIALIZED_VIEWS}, 'persistentTriggers', ${list(PERSISTENT_TRIGGERS)})`;
