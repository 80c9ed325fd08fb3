/** The client programs of PostgreSQL, which all take `-h` and `-p`, and read `PGHOST` and `PGPORT`. */
export const POSTGRES_PROGRAMS = ['psql', 'createdb', 'dropdb', 'pg_dump', 'pg_restore'];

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
