import type { Flow } from 'lockstep';

/** Sends a request that must get the expected status. */
export type Client = (
  expected: number,
  method: string,
  path: string,
  json?: Record<string, string | number | string[]>,
  headers?: Record<string, string>,
) => Promise<void>;

/** An end-to-end test that uses each feature of the service, one request at a time. */
export const flow: Flow = (send) =>
  useFeatures((credentials) => async (expected, method, path, json, extra) => {
    const headers = { ...credentials, ...extra };
    const { status } = await send(method, path, json === undefined ? { headers } : { headers, json });
    if (status !== expected) throw new Error(`${method} ${path} responded with ${status}, not ${expected}`);
  });

/** Sends the requests of the flow. `client` returns a client with some credentials. */
export async function useFeatures(client: (credentials: Record<string, string>) => Client): Promise<void> {
  const ann = client({ authorization: 'Bearer token-of-ann' });
  const bob = client({ authorization: 'Bearer token-of-bob' });
  const provider = client({});

  // Money
  await ann(201, 'POST', '/wallets/1/withdrawals', { amount: 30 });
  await ann(200, 'GET', '/wallets/1');
  await ann(201, 'POST', '/gift-cards/BIRTHDAY/top-ups', { amount: 25 });
  await ann(200, 'GET', '/gift-cards/BIRTHDAY');
  await ann(201, 'POST', '/loyalty/ann/awards', { points: 10 });
  await ann(200, 'GET', '/loyalty/ann');
  await ann(201, 'POST', '/budgets/1/expenses', { amount: 60 });
  await bob(422, 'POST', '/budgets/1/expenses', { amount: 50 });
  await ann(200, 'GET', '/budgets/1/expenses');
  await ann(201, 'POST', '/payouts', { amount: 200 }, { 'idempotency-key': 'payout-1' });
  await ann(200, 'GET', '/payouts');
  await ann(201, 'POST', '/transfers', { from: 1, to: 2, amount: 40 });
  await bob(201, 'POST', '/transfers', { from: 2, to: 1, amount: 15 });
  await ann(200, 'GET', '/bank-accounts');

  // Billing
  await ann(201, 'POST', '/invoices', { total: 120 });
  await ann(200, 'GET', '/invoices');
  await ann(201, 'POST', '/receipts', { total: 80 });
  await ann(200, 'GET', '/receipts');
  await ann(200, 'POST', '/subscriptions/1/cancel');
  await ann(200, 'GET', '/subscriptions/1');
  await ann(201, 'POST', '/donations', { amount: 1500 }, { 'idempotency-key': 'donation-1' });
  await ann(200, 'GET', '/donations');
  await ann(200, 'POST', '/bills/1/payment');
  await ann(200, 'GET', '/bills/1');
  await ann(200, 'POST', '/quotes/1/send');
  await ann(200, 'GET', '/quotes/1');
  await provider(200, 'POST', '/webhooks/billing', {
    id: 'evt_1',
    customer: 'ann',
    plan: 'basic',
    sequence: 1,
  });
  await provider(200, 'POST', '/webhooks/billing', {
    id: 'evt_2',
    customer: 'ann',
    plan: 'pro',
    sequence: 2,
  });
  await ann(200, 'GET', '/plans/ann');

  // Scheduling
  await ann(200, 'POST', '/shifts/1/leave');
  await bob(409, 'POST', '/shifts/1/leave');
  await ann(200, 'GET', '/shifts/1');
  await ann(201, 'POST', '/rooms/1/bookings', { starts: '2030-05-06T09:00Z', ends: '2030-05-06T10:00Z' });
  await ann(200, 'GET', '/rooms/1/bookings');
  await ann(201, 'POST', '/desks/1/reservations', { day: '2030-05-06' });
  await ann(200, 'GET', '/desks/1/reservations');
  await ann(200, 'POST', '/jobs/claim');
  await bob(200, 'POST', '/jobs/claim');
  await ann(200, 'GET', '/jobs');

  // Accounts
  await ann(200, 'PATCH', '/me/preferences', { theme: 'dark' });
  await ann(200, 'PATCH', '/me/preferences', { language: 'de' });
  await ann(200, 'GET', '/me/preferences');
  await ann(200, 'PATCH', '/dashboards/1/settings', { columns: 3 });
  await ann(200, 'PATCH', '/dashboards/1/settings', { range: 'week' });
  await ann(200, 'GET', '/dashboards/1');
  await ann(202, 'POST', '/text-messages', { to: '+15550100', text: 'Hello' });
  await ann(202, 'POST', '/text-messages', { to: '+15550101', text: 'Welcome' });
  await ann(429, 'POST', '/text-messages', { to: '+15550102', text: 'Goodbye' });
  await ann(200, 'GET', '/text-messages');
  await ann(202, 'POST', '/translations', { text: 'Hello' });
  await ann(202, 'POST', '/translations', { text: 'Welcome' });
  await ann(429, 'POST', '/translations', { text: 'Goodbye' });
  await ann(200, 'GET', '/translations');
  await ann(201, 'POST', '/members', { email: 'new@example.org' });
  await ann(200, 'GET', '/members');
  await ann(204, 'DELETE', '/teams/1/admins/bob');
  await ann(409, 'DELETE', '/teams/1/admins/ann');
  await ann(200, 'GET', '/teams/1/admins');
  await ann(200, 'PUT', '/workspaces/design');
  await ann(200, 'GET', '/workspaces/design');

  // Content
  await ann(200, 'PUT', '/wiki/home', { text: 'Welcome to the wiki', version: 1 });
  await ann(200, 'GET', '/wiki/home');
  await ann(200, 'PUT', '/documents/1', { text: 'First draft', version: 1 });
  await ann(200, 'GET', '/documents/1');
  await ann(204, 'DELETE', '/threads/1/comments/2');
  await ann(200, 'GET', '/threads/1');
  await ann(200, 'PUT', '/pull-requests/1/reviewers', { names: ['bob'] });
  await ann(200, 'PUT', '/pull-requests/1/reviewers', { names: ['cem', 'dee'] });
  await ann(200, 'GET', '/pull-requests/1/reviewers');
  await ann(204, 'PUT', '/photos/1/like');
  await bob(204, 'PUT', '/photos/1/like');
  await ann(200, 'GET', '/photos/1');
  await ann(200, 'POST', '/labels', { name: 'urgent' });
  await ann(200, 'GET', '/labels');
  await ann(200, 'PATCH', '/contracts/1', { terms: 'net 30' });
  await bob(200, 'PATCH', '/contracts/1', { terms: 'net 60' });
  await ann(200, 'GET', '/contracts/1/audit');

  // Shop
  await ann(200, 'GET', '/products/1');
  await ann(200, 'PUT', '/products/1/price', { price: 35 });
  await ann(200, 'GET', '/products/1');
  await ann(200, 'GET', '/menus/1');
  await ann(200, 'PUT', '/menus/1', { dishes: ['soup', 'salad'] });
  await ann(200, 'GET', '/menus/1');
  await ann(201, 'POST', '/coupons/WELCOME/redemptions');
  await bob(410, 'POST', '/coupons/WELCOME/redemptions');
  await ann(200, 'GET', '/coupons/WELCOME');
  await ann(201, 'POST', '/auctions/1/bids', { amount: 20 });
  await bob(201, 'POST', '/auctions/1/bids', { amount: 25 });
  await ann(200, 'GET', '/auctions/1');
  await ann(201, 'POST', '/stock-moves', { from: 1, to: 2, quantity: 10 });
  await bob(201, 'POST', '/stock-moves', { from: 2, to: 1, quantity: 4 });
  await ann(200, 'GET', '/warehouses');

  // Operations
  await provider(200, 'POST', '/webhooks/carrier', { id: 'scan_1', parcel: 1, status: 'delivered' });
  await ann(200, 'GET', '/parcels/1');
  await ann(200, 'POST', '/reports/1/refresh');
  await ann(200, 'GET', '/reports/1');
  await ann(201, 'POST', '/contacts/import', { emails: ['one@example.org', 'two@example.org'] });
  await ann(200, 'GET', '/contacts');
  await ann(201, 'POST', '/returns/1/transitions', { to: 'approved' });
  await bob(201, 'POST', '/returns/1/transitions', { to: 'received' });
  await ann(200, 'GET', '/returns/1/history');
}
