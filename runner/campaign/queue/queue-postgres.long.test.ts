import { describe } from 'vitest';
import { PostgresServer } from './testing/postgres-server.ts';
import { queueTests } from './testing/queue-tests.ts';

describe('a queued campaign on PostgreSQL', () => {
  queueTests(() => PostgresServer.start());
});
