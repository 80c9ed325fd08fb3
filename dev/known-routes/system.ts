import { defineSystem, httpClient, paymentService, postgres, program, redis, smtpService } from 'lockstep';

export { flow } from './flow.ts';

export default defineSystem({
  nodes: {
    db: postgres({ schema: './schema.sql' }),
    cache: redis(),
    payments: paymentService({}),
    mail: smtpService({}),
    api: program('./server.mjs', {
      env: {
        DATABASE_URL: 'postgres://app@db/app',
        REDIS_URL: 'redis://cache:6379',
        SMTP_URL: 'smtp://mail:1025',
        STRIPE_KEY: 'sk_test_key',
      },
      restart: '1s',
    }),
    client: httpClient(),
  },
  requests: { client: [{ url: 'http://api:8080/health' }] },
});
