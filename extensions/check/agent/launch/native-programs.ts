/** The client programs of PostgreSQL, which all take `-h` and `-p`, and read `PGHOST` and `PGPORT`. */
export const POSTGRES_PROGRAMS = ['psql', 'createdb', 'dropdb', 'pg_dump', 'pg_restore', 'pgbench'];

/** These programs start a server, which takes `PGPORT` for its own port. So their variables are not redirected. */
export const SERVER_PROGRAMS = ['pg_ctl', 'postgres'];

/** The programs that are redirected if they are given a URL, and refused otherwise. */
export const URL_PROGRAMS = [
  ...[
    'mysql',
    'mariadb',
    'mysqladmin',
    'mariadb-admin',
    'redis-cli',
    'mongosh',
    'mongo',
    'mongorestore',
    'mongoimport',
  ],
  ...['dbmate', 'goose', 'atlas', 'migrate', 'flyway', 'liquibase', 'sqitch'],
];

/** These runtimes would run the tests without an agent. */
export const OTHER_RUNTIMES = ['bun', 'bunx', 'deno'];
