import { expect, it } from 'vitest';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { generatedSecret } from '../project/placeholders.ts';
import { guessEnvFiles, guessOverrides, variablesInSources } from './guess-variables.ts';

it.each<[string, string, string?]>([
  ['PORT', '', '3000'],
  ['API_PORT', '', '3000'],
  ['PORT', '80'],
  ['METRICS_PORT', ''],
  ['PORTAL', ''],
  ['NODE_ENV', 'test', 'development'],
  ['NODE_ENV', 'production'],
  ['STAGE', 'test'],
  ...['SECRET', 'APP_SECRET_KEY', 'JWT_REFRESH_SECRET'].map((name): [string, string, string] => [
    name,
    '',
    generatedSecret(name),
  ]),
  ['JWT_SECRET', 'chosen'],
  ['JWT_KEY_FILE', ''],
  ['SECRET_FILE', ''],
  ['DB_SSL', '1', 'false'],
  ['DB_SSL', '10'],
  ['DB_USER', '', 'app'],
  ['DB_PASSWORD', 'pa$word$DB_HOST'],
  ['REDIS_PASSWORD', ''],
  ['LABEL', 'on $DB_HOST', 'on db'],
  ['DB_HOST_PORT', '3307'],
  ['SMTP_HOST', 'other'],
  ['DATABASE_URL', ''],
  ['DATABASE_URL', 'mariadb://other', 'mariadb://app:app@db:3306/app'],
  [
    'DATABASE_URL',
    'mysql2://ann:pw@other:1/shop?ssl=true&host=a&vhost=ssl&sslmode=disable',
    'mysql2://ann:pw@db:3306/shop?vhost=ssl&sslmode=disable',
  ],
  ['REDIS_URL', '', 'redis://redis:6379'],
  ['REDIS_URL', 'rediss://other/?db=1', 'redis://redis:6379?db=1'],
  ['REDIS_HOST', 'other:1', 'redis:6379'],
  ['MONGO_URL', '', 'mongodb://mongo:27017/app'],
  ['MONGO_URL', 'mongodb://other', 'mongodb://mongo:27017'],
  ['MONGO_URL', 'mongodb+srv://ann:pw@other/shop?replicaSet=a', 'mongodb://mongo:27017/shop'],
])('overrides %s=%s with %s', (name, value, override) => {
  expect(
    guessOverrides({ DB_HOST: 'db', [name]: value }, ['mariadb', 'redis', 'mongodb'], 'mariadb'),
  ).toEqual({ [name]: override });
});

it('adds the usual variables of a database that none names', () => {
  expect(guessOverrides({ TEST_DB_HOST: 'db' }, ['mariadb'], 'mariadb')).toEqual({
    DATABASE_URL: 'mysql://app:app@db:3306/app',
  });
  expect(guessOverrides({ DB_HOST: 'db', PGDATABASE: 'shop' }, ['postgres'], 'postgres')).toEqual({
    PGHOST: 'db',
    PGUSER: 'app',
  });
  expect(guessOverrides({}, [], null)).toEqual({});
});

it.each([
  ['.env .env.example .env.sample .env.test', '.env.sample .env.test'],
  ['env-example-document env-example-relational', 'env-example-relational'],
  ['.env.b.dist .env.a.dist', '.env.a.dist'],
  ['.env.example/file .env', '.env'],
])('of %s, loads %s', (files, chosen) => {
  const directory = temporaryProject(Object.fromEntries(files.split(' ').map((file) => [file, ''])));
  expect(guessEnvFiles(directory).join(' ')).toBe(chosen);
});

it("finds the variables in the project's own sources", () => {
  const foreign = ['dist/a.js', '.cache/a.js', 'web/a.js', 'web/package.json', 'a.json'];
  const directory = temporaryProject({
    'a.mjs': 'process.env.S3_KEY, process.env.npm_x',
    'builder/b.ts': "process.env['API']",
    ...Object.fromEntries(foreign.map((file) => [file, 'process.env.FOREIGN'])),
  });
  expect(Object.keys(variablesInSources(directory))).toEqual(['API', 'S3_KEY']);
});
