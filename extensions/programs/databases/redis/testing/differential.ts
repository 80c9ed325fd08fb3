import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { DifferentialSubject } from '../../shared/testing/differential.ts';
import { realProcess } from '../../shared/testing/real-process.ts';
import { findRedisServer } from '../installation.ts';
import { redis } from '../redis.ts';

export const REDIS: DifferentialSubject = {
  client: join(import.meta.dirname, 'sessions.mjs'),
  statements: [
    ...[
      'MULTI',
      'MULTI',
      'EXEC',
      'EXEC',
      'EXEC',
      'DISCARD',
      'WATCH count',
      'WATCH jobs',
      'NOSUCH',
      'SELECT 1',
    ],
    ...['INCR count', 'GET count', 'SET count x', 'DEL count', 'SET lock 1 NX EX 9000', 'PERSIST lock'],
    ...['RPUSH jobs a', 'RPUSH jobs b c', 'LPOP jobs', 'BLPOP jobs 0', 'BLMOVE jobs done LEFT RIGHT 0'],
    ...['ZINCRBY ranks 1 a', 'BZPOPMIN ranks 0', "EVAL return(redis.call('INCR',KEYS[1])) 1 count"],
    "EVAL redis.call('RPUSH','jobs','d');error('failed') 0",
  ],
  url: (host) => `redis://${host}`,
  node: () => redis({ appendOnly: 'always' }),
  start(port) {
    const dir = mkdtempSync(join(tmpdir(), 'lockstep-differential-'));
    const settings = { bind: '127.0.0.1', port, dir, save: '', appendonly: 'yes', appendfsync: 'always' };
    const options = Object.entries(settings).flatMap(([name, value]) => [`--${name}`, String(value)]);
    return realProcess([findRedisServer(), ...options], dir, /Ready to accept/);
  },
};
