import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../testing/temporary-project.ts';
import { KnownSecrets } from './known-secrets.ts';
import type { ProjectTree } from '../testing/temporary-project.ts';

function secretsOf(tree: ProjectTree, environment = {}) {
  const folder = temporaryProject({ '.git/HEAD': '', ...tree });
  const known = new KnownSecrets(folder, () => environment);
  known.addFolder(folder);
  return Object.assign(known, { folder });
}

const listed = (known: KnownSecrets) =>
  Object.fromEntries(known.all().map(({ name, value }) => [name, value]));

it.each([
  ['API_KEY=hunter2', { API_KEY: 'hunter2' }],
  ['KEYRING_PASSWORD=hunter2', { KEYRING_PASSWORD: 'hunter2' }],
  ['AUTH_HEADER=Bearer hunter-2', { AUTH_HEADER: 'Bearer hunter-2', 'AUTH_HEADER.2': 'hunter-2' }],
  ['DB_PWD=sunshine', { DB_PWD: 'sunshine' }],
  ['PIN_SECRET=471108', { PIN_SECRET: '471108' }],
  ['DB=postgres://ann:p%40ss-1@db/shop', { 'DB.password': 'p@ss-1', 'DB.password.escaped': 'p%40ss-1' }],
  ['DB=postgres://ann:pa/ss-1@db/shop', { 'DB.password': 'pa/ss-1' }],
  ['CACHE=redis://:hunter2@cache:6379', { 'CACHE.password': 'hunter2' }],
  ['DB=postgres://db/shop?user=ann&password=hunter2&sslmode=require', { 'DB.password': 'hunter2' }],
  ['DB=Server=db;User Id=ann;Pwd=hunter2;', { 'DB.Pwd': 'hunter2' }],
  ['SENTRY_DSN=https://a1b2c3d4e5@errors.invalid/7', { 'SENTRY_DSN.user': 'a1b2c3d4e5' }],
  [
    'CHAT_WEBHOOK=https://chat.invalid/services/QwErTyUiOpAsDfGhJk',
    { 'CHAT_WEBHOOK.path2': 'QwErTyUiOpAsDfGhJk' },
  ],
  ['MAILER=9f2Kq7Zx4Lm1Wb8Rt3', { MAILER: '9f2Kq7Zx4Lm1Wb8Rt3' }],
  ['ACCOUNT={"id":"shop","private_key":"first\\u0021second"}', { 'ACCOUNT.private_key': 'first!second' }],
  [
    'KEYS=first-key-1,other-key-2',
    { KEYS: 'first-key-1,other-key-2', 'KEYS.1': 'first-key-1', 'KEYS.2': 'other-key-2' },
  ],
])('finds the secrets in %s', (line, secrets) => {
  expect(listed(secretsOf({ '.env': line }))).toEqual(secrets);
});

it.each([
  'POSTGRES_PASSWORD=postgres',
  'API_KEY=1234',
  'KEYCLOAK_CLIENT=shop-api',
  'SORT_KEY=created_at',
  'WEBHOOK_URL=http://shop/notifications',
  'TOKEN_TTL=86400000000',
  'REFRESH_TOKEN=3600000',
  'KEY_FILE=/etc/shop/key.pem',
  'API_KEY_HEADER=x-api-key',
  'TOKEN_URL=https://login.invalid/oauth/token',
  'DB=postgres://shop_dev:shop_dev@db/shop',
  'DB=postgres://ann:${DB_PASSWORD}@db/shop',
  'DB_HOST=ec2-1a-2b-3c.eu-west-1.compute.invalid',
  'API=https://api.invalid:8443/users/ann@example.invalid',
  'DB_PASSWORD=orders',
  'JWT_SECRET=as-in-the-example',
])('takes nothing in %s for a secret', (line) => {
  const known = secretsOf({
    '.env': line,
    '.env.example': 'JWT_SECRET=as-in-the-example',
    'db/schema.sql': 'create table orders (created_at date)',
  });
  expect(listed(known)).toEqual({});
});

it('takes only named and issued credentials from the environment', () => {
  const environment = {
    SHOP_TOKEN: 'hunter2',
    PAY: 'sk_live_abcdef',
    COMMIT: '9f2a7c4e1b8d3f6a0c5e',
    PWD: '/home/ann',
    OLDPWD: '/home/ann',
  };
  expect(listed(secretsOf({}, environment))).toEqual({ SHOP_TOKEN: 'hunter2', PAY: 'sk_live_abcdef' });
});

it('finds env files in subfolders, but not in packages', () => {
  const known = secretsOf({
    'apps/api/.env.local': 'A_KEY=first-1',
    'config/prod.env': 'B_KEY=second-2',
    'node_modules/x/.env': 'C_KEY=third-3',
  });
  expect(listed(known)).toEqual({ A_KEY: 'first-1', B_KEY: 'second-2' });
});

it('finds the env files that scripts load, and files that are named for secrets', () => {
  const scripts = { test: 'node --env-file=test.conf --test' };
  const known = secretsOf({
    'package.json': { scripts },
    'test.conf': 'A_KEY=first-1',
    'config/secrets.txt': 'B_KEY=second-2',
  });
  expect(listed(known)).toEqual({ A_KEY: 'first-1', B_KEY: 'second-2' });
});

it('finds the env file at the root of a workspace', () => {
  const root = temporaryProject({ '.git/HEAD': '', '.env': 'A_KEY=first-1', 'a/b/c/package.json': {} });
  const known = new KnownSecrets(join(root, 'a/b/c'), () => ({}));
  known.addFolder(join(root, 'a/b/c'));
  expect(listed(known)).toEqual({ A_KEY: 'first-1' });
});

it('reads a file of any name that a program loads, and prefers its values', () => {
  const known = secretsOf({ 'settings.conf': 'A_KEY=of-the-file' }, { A_KEY: 'of-the-shell' });
  known.addFile('settings.conf');
  expect(known.valueOf('A_KEY')).toBe('of-the-file');
});

it('names a file that no search finds, so that a later command can read it', () => {
  const known = secretsOf({ 'settings.conf': 'A_KEY=of-the-file' });
  known.addFile('settings.conf');
  expect(listed(known)).toEqual({ 'A_KEY@settings.conf': 'of-the-file' });
  expect(new KnownSecrets(known.folder, () => ({})).valueOf('A_KEY@settings.conf')).toBe('of-the-file');
});

it('takes the content of a key file for the secret, and not its path', () => {
  const tree = {
    '.env': 'DB_PASSWORD_FILE=keys/db\nTLS_KEY=./keys/tls.pem',
    'keys/db': 'hunter2\n',
    'keys/tls.pem': 'hunter3',
  };
  expect(listed(secretsOf(tree))).toEqual({
    'DB_PASSWORD_FILE.content': 'hunter2',
    'TLS_KEY.content': 'hunter3',
  });
});

it('tells the values of one name apart by their source', () => {
  const known = secretsOf({ '.env': 'A_KEY=first-1', '.env.test': 'A_KEY=second-2' }, { A_KEY: 'third-3' });
  expect(listed(known)).toEqual({
    'A_KEY@.env': 'first-1',
    'A_KEY@.env.test': 'second-2',
    'A_KEY@environment': 'third-3',
  });
  for (const { name, value } of known.all()) expect(known.valueOf(name)).toBe(value);
});

it('resolves a name on a machine that has it elsewhere, or has only a public value', () => {
  const known = secretsOf(
    { '.env.example': 'A_KEY=example' },
    { B_KEY: 'of-the-job', DB: 'postgres://ann:postgres@db' },
  );
  const names = ['A_KEY', 'B_KEY@.env.test', 'DB.password.escaped', 'C_KEY'];
  expect(names.map((name) => known.valueOf(name))).toEqual(['example', 'of-the-job', 'postgres', undefined]);
});

it('finds the credentials of configuration files, and names each by its key and its file', () => {
  const settings = {
    payments: { secretKey: 'open-sesame', routingKey: 'order.paid' },
    db: 'postgres://ann:hunter-2@db/shop',
    keys: { partner: '9f2Kq7Zx4Lm1Wb8Rt3' },
    texts: { password: 'Your password' },
    commit: '9f2a7c4e1b8d3f6a0c5e',
  };
  const known = secretsOf({ 'config/local.json': settings });
  expect(listed(known)).toEqual({
    'PAYMENTS_SECRET_KEY@config/local.json': 'open-sesame',
    'DB.password@config/local.json': 'hunter-2',
    'KEYS_PARTNER@config/local.json': '9f2Kq7Zx4Lm1Wb8Rt3',
  });
  const name = 'PAYMENTS_SECRET_KEY@config/local.json';
  expect(new KnownSecrets(known.folder, () => ({})).valueOf(name)).toBe('open-sesame');
  expect(secretsOf({}, { PAYMENTS_SECRET_KEY: 'of-the-job' }).valueOf(name)).toBe('of-the-job');
});

it('finds the credentials in a file of any name once a program has opened it', () => {
  const known = secretsOf({ 'data/partners.yml': 'acme: { token: open-sesame }' });
  expect(listed(known)).toEqual({});
  known.addOpened(join(known.folder, 'data/partners.yml'));
  expect(listed(known)).toEqual({ 'ACME_TOKEN@data/partners.yml': 'open-sesame' });
});

it('finds a token in the path of a URL in the environment, but takes no commit for one', () => {
  const environment = {
    PING_URL: 'https://ping.invalid/9f2Kq7Zx4Lm1Wb8Rt3/fail',
    JOB_URL: `https://ci.invalid/commit/${'9f2a7c4e'.repeat(5)}`,
  };
  expect(listed(secretsOf({}, environment))).toEqual({ 'PING_URL.path1': '9f2Kq7Zx4Lm1Wb8Rt3' });
});

it.each([
  ['ORDERS_ROUTING_KEY=order.created', "publish('order.created')", false],
  ['ORDERS_ROUTING_KEY=order.created', 'publish(name)', true],
  ['PARTNER_KEY=order.created', "fetch(url, { headers: { 'x-api-key': 'order.created' } })", true],
  ['JWT_SECRET=order.created', "const secret = env.JWT_SECRET ?? 'order.created'", true],
  ['ORDERS_ROUTING_KEY=9f2Kq7Zx4Lm1Wb8Rt3', "publish('9f2Kq7Zx4Lm1Wb8Rt3')", true],
])('takes %s for a secret beside the code %s: %s', (line, code, isSecret) => {
  expect(secretsOf({ '.env': line, 'app.js': code }).all()).toHaveLength(Number(isSecret));
});

it('traces the credentials of a request to any file or variable, from which another thread resolves them', () => {
  const [ofFile, ofLogin, ofShell, id] = ['1', '2', '3', '4'].map((each) => `x9Acme4k7Qz2Lm8Rt5W${each}`);
  const known = secretsOf({ 'my data/list.json': { acme: ofFile, ann: ofLogin, id } }, { PARTNER: ofShell });
  known.addPossibleOrigins([join(known.folder, 'my data/list.json')]);
  expect(listed(known)).toEqual({});
  const authorization = `Basic ${btoa(`ann:${ofLogin}`)}`;
  known.addUsedIn(JSON.stringify({ 'x-api-key': ofFile, authorization, path: `/?token=${ofShell}`, id }));
  expect(Object.values(listed(known))).toEqual([ofShell, ofFile, ofLogin]);
  const other = new KnownSecrets(known.folder, () => ({ PARTNER: ofShell }));
  expect(known.all().map(({ name }) => other.valueOf(name))).toEqual([ofShell, ofFile, ofLogin]);
});

it.each([
  ['test/login.test.js', "await login('ann', 'open-sesame');"],
  ['scripts/seed.sh', 'curl -u ann:open-sesame localhost'],
  ['deep/a/b/c/d/users.csv', 'ann;open-sesame\r\n'],
  ['cmd/main.go', 'const word = `open-sesame`'],
])('traces a credential to %s, which no program has been seen to read', (path, text) => {
  const known = secretsOf({ [path]: text });
  known.addUsedIn('{"password":"open-sesame"}');
  const [name = ''] = Object.keys(listed(known));
  expect(name.split('@')[1]).toBe(path);
  expect(new KnownSecrets(known.folder, () => ({})).valueOf(name)).toBe('open-sesame');
  expect(secretsOf({}, { [name.split('@')[0]]: 'of-the-job' }).valueOf(name)).toBe('of-the-job');
});

it('traces no credential to what Lockstep has written, to a template or to the name of a node', () => {
  const known = secretsOf({
    'experiments/a.mjs': "// Written by `lockstep check`.\n'first-token'",
    'regressions/a.yaml': 'token: first-token\nshrunkWith: {}',
    'out/trace.jsonl': '{"schema":1,"lockstep":"0.6.0","token":"first-token"}',
    '.env.example': 'A_KEY=other-token',
    'ring.js': "'node-1'",
  });
  known.addRequests('{}', ['node-1']);
  known.addUsedIn(JSON.stringify(['first-token', 'other-token', 'node-1'].map((token) => ({ token }))));
  expect(listed(known)).toEqual({});
});

it('knows the credentials in the columns of a table that a program opens', () => {
  const known = secretsOf({ 'data/a.csv': 'name,password\norder.created,open-sesame' });
  known.addOpened(join(known.folder, 'data/a.csv'));
  expect(known.seen.hide('order.created open-sesame')).toBe('order.created ***********');
});

it('keeps the secrets that runs have shown out of what digests depend on', () => {
  const known = secretsOf({ 'a.js': "'open-sesame'" }, { PARTNER: 'other-token' });
  known.addUsedIn('{"password":"open-sesame","token":"other-token"}');
  expect(known.all()).toHaveLength(2);
  expect(known.declaredMasker.isEmpty).toBe(true);
});

it('gives a login that is made from a known secret no name of its own', () => {
  const known = secretsOf({}, { SHOP_TOKEN: 'open-sesame' });
  const request = JSON.stringify({ authorization: `Basic ${btoa('ann:open-sesame')}` });
  known.addRequests(request, []);
  known.addUsedIn(request);
  expect(listed(known)).toEqual({ SHOP_TOKEN: 'open-sesame' });
});

it('masks the value that it has given a marker', () => {
  const known = secretsOf({ 'mail.conf': "MAIL_PASSWORD='with a space'" });
  const value = known.valueOf('MAIL_PASSWORD@mail.conf');
  expect(known.masker.mask(value, 'edges')).toBe('((secret:MAIL_PASSWORD@mail.conf))');
});
