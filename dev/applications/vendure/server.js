const { bootstrap } = require('@vendure/core');

void bootstrap({
  apiOptions: { hostname: process.env.HOST ?? '', port: 8080 },
  authOptions: {
    superadminCredentials: { identifier: 'ann', password: 'correct horse' },
    tokenMethod: 'bearer',
  },
  dbConnectionOptions: { type: 'postgres', url: process.env.DATABASE_URL, synchronize: true },
  paymentOptions: { paymentMethodHandlers: [] },
});
