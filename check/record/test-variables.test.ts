import { expect, it } from 'vitest';
import { variablesSetByTests } from './test-variables.ts';

it("keeps what the tests have set, with the system's addresses", () => {
  const seen = {
    HOME: '/a',
    REGION: 'eu',
    JWT_SECRET: 'test',
    PORT: '0',
    JEST_WORKER_ID: '1',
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
