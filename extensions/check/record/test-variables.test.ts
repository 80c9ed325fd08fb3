import { expect, it } from 'vitest';
import { variablesSetByTests } from './test-variables.ts';

it("keeps what the tests have set, with the system's addresses", () => {
  const seen = {
    HOME: '/a',
    REGION: 'eu',
    JWT_SECRET: 'test',
    PORT: '0',
    JEST_WORKER_ID: '1',
    FORCE_TTY: '',
    npm_command: 'test',
    DATABASE_URL: 'postgres://localhost/test',
    DB_NAME: 'test',
    MONGO_URL: 'mongodb://localhost:1/test?w=1',
  };
  expect(variablesSetByTests(seen, { REGION: 'eu' }, { MONGO_URL: 'mongodb://mongo:27017/app' })).toEqual({
    JWT_SECRET: 'test',
    MONGO_URL: 'mongodb://mongo:27017/test',
  });
});

it.each([
  ['REDIS_URL', 'redis://localhost:1/2?a=b', 'redis://redis:6379/0', 'redis://redis:6379/2'],
  ['REDIS_URL', 'redis://localhost:1/2', 'no redis://url', undefined],
  ['REDIS_PASSWORD', 'test', 'redis://redis', undefined],
  ['DATABASE_URL', 'postgres://localhost/test', 'postgres://db/app', undefined],
  ['MONGO_DB_NAME', 'test', 'app', 'test'],
  ['API_HOST', 'test', '', undefined],
  ['TRANSPORT', 'test', '', 'test'],
  ['HOST_LIMIT', 'test', '', 'test'],
])('turns %s=%s, which is %j in the system, into %s', (name, seen, ofSystem, expected) => {
  expect(variablesSetByTests({ [name]: seen }, {}, { [name]: ofSystem })).toEqual({ [name]: expected });
});
