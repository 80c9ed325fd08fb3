import { describe } from 'vitest';
import { PostgresServer } from './testing/postgres-server.ts';
import { queueTests } from './testing/queue-tests.ts';

describe('with PostgreSQL', () => {
  queueTests(() => PostgresServer.start());
});
