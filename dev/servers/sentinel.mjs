import { program, redis, redisSentinel } from 'lockstep';
import { systemOf } from './system-of.mjs';

const sentinel = redisSentinel({ monitor: 'cache', downAfter: '1s' });

export default systemOf(
  {
    cache: redis(),
    spare: redis({ replicaOf: 'cache', appendOnly: 'everysec' }),
    s1: sentinel,
    s2: sentinel,
    s3: sentinel,
    ann: program('../../extensions/programs/databases/testing/redis-clients.mjs'),
  },
  { ann: [{ call: 'next' }] },
);
