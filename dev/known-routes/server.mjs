// A service with 20 wrong and 20 correct routes that change data. `routes.json` says which are which.
import express from 'express';
import { accounts } from './accounts.mjs';
import { billing } from './billing.mjs';
import { content } from './content.mjs';
import { money } from './money.mjs';
import { operations } from './operations.mjs';
import { scheduling } from './scheduling.mjs';
import { shop } from './shop.mjs';

const USERS = new Map([
  ['Bearer token-of-ann', 'ann'],
  ['Bearer token-of-bob', 'bob'],
]);

const app = express();
app.use(express.json());
app.get('/health', (_req, res) => res.json({ ok: true }));
app.use((req, res, next) => {
  req.user = USERS.get(req.get('authorization'));
  if (req.user || req.path.startsWith('/webhooks/')) next();
  else res.status(401).json({ error: 'log in first' });
});
app.use(accounts, billing, content, money, operations, scheduling, shop);
app.use((error, _req, res, _next) => {
  if (!error.status) console.error(error.message);
  res.status(error.status ?? 500).json({ error: error.status ? error.message : 'internal error' });
});
app.listen(8080);
