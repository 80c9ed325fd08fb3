import { expect, it } from 'vitest';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { composeFiles, composeServices } from './compose-file.ts';
import { portsOfServers } from './server-ports.ts';

function serviceOf(app: object, files: Record<string, string> = {}) {
  const directory = temporaryProject({ ...files, 'compose.yml': { services: { app } } });
  return composeServices(directory, 'compose.yml', { GIVEN: 'given' })?.[0];
}

it('finds the Compose files, the one with the shortest path first', () => {
  const found = [
    'compose.yaml',
    'compose.a.yml',
    'compose.b.yml',
    'docker-compose.yml',
    'infra/compose.ci.yml',
  ];
  const files = [...found, 'decompose.yml', 'compose.yml.bak', 'docs/compose.yml', 'test'];
  expect(composeFiles(temporaryProject(Object.fromEntries(files.map((file) => [file, '']))))).toEqual(found);
});

it.each([
  ['postgres', 'postgres registry:5000/bitnami/postgresql:16 timescale/timescaledb-ha@sha256:ab'],
  ['mariadb', 'mysql:8 mysql/mysql-server percona-server'],
  ['mongodb', 'mongo bitnami/mongodb mongodb-community-server'],
  ['redis', 'redis redis/redis-stack-server valkey'],
  ['mail', 'axllent/mailpit'],
  [
    null,
    'postgrest mysqld-exporter mongo-express redis-commander mailhog-ui backup-postgres backup-mysql backup-mongo backup-redis',
  ],
])('knows the images of %s', (role, images) => {
  for (const image of images.split(' ')) expect(serviceOf({ image })?.role, image).toBe(role);
});

it('reads the short and the long syntax of ports, volumes and variables', () => {
  const init = '/docker-entrypoint-initdb.d';
  const service = {
    image: 'postgres',
    ports: ['1:5432', '127.0.0.1:2:5432/tcp', { published: 3, target: 5432 }, '4:80'],
    volumes: [
      `./sql:${init}`,
      `./a.sql:${init}/01.sql:ro`,
      { source: './more', target: `${init}/` },
      `./a.sql:${init}/a.sql.sh`,
      `./a.sql:/old${init}`,
      `./gone:${init}`,
      `sql:${init}:z`,
    ],
    env_file: [{ path: '.env' }, 'gone.env', 'sql'],
    environment: ['AB=b=c', 'GIVEN', 'NEAR=${BESIDE}'],
  };
  expect(
    serviceOf(service, { 'sql/1.sql': '', 'more/1.sql': '', 'a.sql': '', '.env': 'BESIDE=beside' }),
  ).toMatchObject({
    ports: [1, 2, 3],
    initialSql: ['sql', 'a.sql', 'more'],
    envFiles: ['.env'],
    environment: { AB: 'b=c', GIVEN: 'given', NEAR: 'beside' },
    isProject: false,
  });
  expect(serviceOf({ image: 'node', ports: ['1:80'], environment: { GIVEN: null, ON: true } })).toMatchObject(
    { ports: [], environment: { GIVEN: 'given', ON: 'true' } },
  );
});

it('takes a service for the project by the folder from which it is built', () => {
  const own = ['.', 'docker', { context: '.docker' }, { dockerfile: 'Dockerfile' }];
  expect(
    [...own, 'web', 'web-docker', 'docker-web'].filter((build) => serviceOf({ build })?.isProject),
  ).toEqual(own);
  expect(serviceOf({})).toBeUndefined();
});

it('survives cycles, and gives up on invalid YAML', () => {
  const directory = temporaryProject({
    'cycle.yml': { include: ['cycle.yml'], services: { db: { image: 'redis', extends: 'db' } } },
    'alias.yml': 'services: *none',
    'open.yml': 'services: [',
    'merge.yml': 'x: 1\nx: &x { image: redis }\nservices: { db: { <<: *x } }',
  });
  expect(
    ['cycle', 'merge', 'alias', 'open'].map((name) => composeServices(directory, `${name}.yml`, {})),
  ).toMatchObject([[{ role: 'redis' }], [{ role: 'redis' }], null, null]);
});

it('finds the ports of servers in Compose files and env files', () => {
  const directory = temporaryProject({
    'compose.yml': { services: { cache: { image: 'redis', ports: ['11:6379'] } } },
    '.env.ci': 'DB_PORT=12\nDB_PASSWORD=13\nSMTP_PORT=0\nMAIL_PORT=65536\nREDIS_PORT=none',
    'test.env': 'A=mongodb://ann:14@host:15/app?x=1',
    'app.env.ts': 'DB_PORT=16',
  });
  const ports = [...portsOfServers(directory, { REDIS_HOST: 'host:17' }, 'mariadb')];
  expect(Object.fromEntries(ports.filter(([port]) => !(port > 20 && port < 65_536)))).toEqual({
    11: 'redis',
    12: 'mariadb',
    15: 'mongodb',
    17: 'redis',
  });
});
