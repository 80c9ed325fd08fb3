import { existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../../../cli/testing/sandbox.ts';
import { createBackend } from '../../../runner/create-backend.ts';

const APP = `
  import { createHmac, scryptSync } from 'node:crypto';
  import express from 'express';
  import pg from 'pg';

  export const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, query_timeout: 2000, connectionTimeoutMillis: 2000 });
  pool.on('error', () => {});
  const first = async (...query) => (await pool.query(...query)).rows[0];
  const hash = (password) => scryptSync(password, 'salt', 16).toString('hex');
  const sign = (id) => id + '.' + createHmac('sha256', process.env.SIGNING_SECRET).update(id).digest('hex');
  export const app = express().use(express.json());
  app.post('/users', async ({ body }, response) =>
    response.status(201).json(await first('insert into users (email, hash) values ($1, $2) returning id', [body.email, hash(body.password)])));
  app.post('/login', async ({ body }, response) => {
    const user = await first('select id from users where email = $1 and hash = $2', [body.email, hash(body.password)]);
    return user ? response.json({ session: { jwt: sign(String(user.id)) } }) : response.sendStatus(401);
  });
  app.use(({ headers: { authorization = '' } }, response, next) =>
    authorization === 'Token ' + sign(authorization.slice(6).split('.')[0]) ? next() : response.sendStatus(401));
  const userOf = ({ authorization }) => parseInt(authorization.slice(6));
  app.put('/password', async ({ body, headers }, response) =>
    response.json(await first('update users set hash = $1 where id = $2 returning id', [hash(body.password), userOf(headers)])));
  app.get('/audit', ({ headers }, response) => response.sendStatus(userOf(headers) === 2 ? 200 : 403));
  app.post('/notes', async ({ body }, response) =>
    response.status(201).json({ note: await first('insert into notes (slug, topic_id) values ($1, $2) returning id', [body.slug, body.topicId]) }));
  app.get('/notes/:id', async ({ params }, response) => {
    const note = await first('select * from notes where id = $1', [params.id]);
    return note ? response.json(note) : response.sendStatus(404);
  });
  app.use((error, _request, response, _next) => response.sendStatus(error.code === '23505' ? 409 : 503));`;

/** The tests create the tables and a topic in a database of their own, and choose the secret of the tokens. */
const TESTS = `
  import assert from 'node:assert';
  import { once } from 'node:events';

  process.env.DATABASE_URL += '_test';
  process.env.SIGNING_SECRET = 'x7Kq92LmPz41';
  const { app, pool } = await import('./app.js');
  await pool.query(\`
    create table users (id serial primary key, email text unique, hash text);
    create table topics (id serial primary key, name text);
    create table notes (id serial primary key, slug text unique, topic_id int not null references topics);
    insert into topics (name) values ('food')\`);
  const server = app.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const headers = { 'content-type': 'application/json' };
  const send = async (path, json, method = 'POST') => {
    const options = json && { method, body: JSON.stringify(json) };
    const response = await fetch('http://127.0.0.1:' + server.address().port + path, { headers, ...options });
    assert.ok(response.ok, path);
    return response.json().catch(() => null);
  };
  const user = { email: 'ann@example.com', password: 'Zr8vB3nQ5wT1' };
  await send('/users', user);
  headers.authorization = 'Token ' + (await send('/login', user)).session.jwt;
  const { note } = await send('/notes', { slug: 'milk', topicId: 1 });
  await send('/notes/' + note.id);
  await send('/password', { password: 'Hs4dK7pW2xY9' }, 'PUT');
  const auditor = { ...user, email: 'bob@example.com' };
  await send('/users', auditor);
  headers.authorization = 'Token ' + (await send('/login', auditor)).session.jwt;
  await send('/audit');
  server.close().closeAllConnections();
  await pool.end();`;

/** Its users are in memory, so a system begins without them. No constraint shows that their names are unique. */
const MEMORY_APP = `
  import express from 'express';

  export const links = new Set();
  const users = [];
  export const app = express().use(express.json());
  app.post('/register', ({ body: { name, email } }, response) => {
    if (users.some((user) => user.name === name || user.email === email)) return response.sendStatus(409);
    users.push({ name, email });
    response.json({ user: { name, email } });
  });
  app.post('/login', ({ body }, response) =>
    users.some(({ email }) => email === body.email) ? response.json({ token: btoa(body.email) }) : response.sendStatus(401));
  app.post('/notes', ({ headers }, response) =>
    response.status(users.some(({ email }) => headers.authorization === 'Bearer ' + btoa(email)) ? 201 : 401).json({}));
  app.get('/links/:name', ({ params }, response) => response.status(links.has(params.name) ? 200 : 404).json({}));`;

const MEMORY_TESTS = `
  const { app, links } = await import('./app.js');
  ${TESTS.slice(TESTS.indexOf('const server'), TESTS.indexOf('const user'))}
  import assert from 'node:assert';
  import { once } from 'node:events';
  await send('/register', { name: 'ann', email: 'ann@example.com' });
  headers.authorization = 'Bearer ' + (await send('/login', { email: 'ann@example.com' })).token;
  await send('/notes', {});
  links.add('hello');
  await send('/links/hello');
  server.close().closeAllConnections();`;

function projectWith(tests: string, files = {}) {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  const pathOf = (file: string): string => join(sandbox.directory, file);
  const scripts = { start: 'node server.js', test: 'node test.js' };
  symlinkSync(resolve('node_modules'), pathOf('node_modules'));
  for (const [file, text] of Object.entries({
    'package.json': JSON.stringify({ type: 'module', scripts, dependencies: { express: '*', pg: '*' } }),
    '.env.example': 'DATABASE_URL=postgres://localhost/notes',
    'app.js': APP,
    'server.js': "(await import('./app.js')).app.listen(4100);",
    'test.js': tests,
    ...files,
  }))
    writeFileSync(pathOf(file), text);
  const init = (): Promise<number> =>
    sandbox.run(createBackend(sandbox.host()), 'init', 'service', '--', 'node', 'test.js');
  return { sandbox, pathOf, init };
}

it('writes a system from a run of the tests, with the credentials of other users, and without a request that locks its client out', async () => {
  const { sandbox, pathOf, init } = projectWith(TESTS);
  expect(await init(), sandbox.stdout + sandbox.stderr).toBe(0);
  expect(sandbox.stdout).toMatch(/^INCOMPLETE {2}system, seed 1/m);
  expect(sandbox.stdout).toMatch(/work .*\d\d+ (?:rows written )?to notes/);
  expect(sandbox.stdout).not.toMatch(/× 40\d/);
  const committed = ['system.ts', 'from-tests/schema.sql'];
  const text = committed.map((file) => readFileSync(pathOf(`lockstep/${file}`), 'utf8')).join('');
  expect(text).toContain('http://service:4100/notes/{notes.note.id}');
  expect(text).not.toMatch(/x7Kq92LmPz41|Zr8vB3nQ5wT1/);
  expect(text).not.toMatch(/4100\/password/);
  expect(text).toMatch(/4100\/audit'.* authorization: local\.TEST_SECRET_/);
  const output = sandbox.stdout + sandbox.stderr;
  expect(output).toContain('PUT /password is untested. After it, the login of the client gets 401.');
  expect(sandbox.stdout).toContain('"unchecked PUT /password, which the system lists as untested"');
  expect(readFileSync(pathOf('reports/out/.gitignore'), 'utf8')).toBe('*\n');
});

it('signs up and logs in with linked requests if the system lacks the user of the tests', async () => {
  const manifest = JSON.stringify({ type: 'module' });
  const files = { 'app.js': MEMORY_APP, 'package.json': manifest, '.env.example': '' };
  const { sandbox, pathOf, init } = projectWith(MEMORY_TESTS, files);
  expect(await init(), sandbox.stdout + sandbox.stderr).toBe(0);
  expect(sandbox.stdout).toMatch(/^INCOMPLETE {2}system, seed 1/m);
  const text = readFileSync(pathOf('lockstep/system.ts'), 'utf8');
  expect(text).toContain("json: { name: '{unique}', email: '{unique}@example.com' }, as: 'register'");
  expect(text).toContain("json: { email: '{register.user.email}' }, as: 'login'");
  expect(text).toContain("authorization: 'Bearer {login.token}'");
  expect(text).toMatch(/untested: \[\s+'GET \/links\/hello',\s+'POST \/notes',\s+\]/);
  expect(sandbox.stdout + sandbox.stderr).toContain(
    'It gets 404 ({}). It may need data that the tests have put',
  );
});

it('fails if a write of the tests succeeds in the simulation, but changes nothing', async () => {
  const app = `${APP.slice(0, APP.indexOf("app.post('/users'"))}
    export const settings = { isOpen: false };
    app.post('/visits', async (_request, response) =>
      response.json(await first('insert into visits select where $1 returning id', [settings.isOpen]) ?? {}));`;
  const tests = `
    const { app, pool, settings } = await import('./app.js');
    settings.isOpen = true;
    await pool.query('create table visits (id serial)');
    ${TESTS.slice(TESTS.indexOf('const server'), TESTS.indexOf('const user'))}
    import assert from 'node:assert';
    import { once } from 'node:events';
    await send('/visits', {});
    server.close().closeAllConnections();
    await pool.end();`;
  const { sandbox, pathOf, init } = projectWith(tests, { 'app.js': app });
  expect(await init(), sandbox.stdout + sandbox.stderr).toBe(2);
  expect(sandbox.stderr).toContain('no write of the tests works in the simulation');
  expect(sandbox.stderr).toContain('POST /visits is untested. It succeeds without the write to db');
  expect(readFileSync(pathOf('lockstep/system.ts'), 'utf8')).toMatch(/untested: \[\s+'POST \/visits'/);
});

it('lists each write to SQLite, a file or memory whose effect nothing shows', async () => {
  const app = `
    import { readFileSync, writeFileSync } from 'node:fs';
    import { DatabaseSync } from 'node:sqlite';
    import express from 'express';

    export const settings = { isOpen: false };
    const [db, items, file] = [new DatabaseSync(':memory:'), [], '/tmp/visits.txt'];
    db.exec('create table visits (id integer primary key); create table sessions as select 0 as uses');
    writeFileSync(file, '');
    const stores = {
      sqlite: (isOpen) => db.prepare('insert into visits select null where ?').run(Number(isOpen)),
      file: (isOpen) => writeFileSync(file, isOpen ? 'x' : '', { flag: 'a' }),
      memory: (isOpen) => isOpen && items.push(1),
    };
    export const app = express();
    app.use((_request, _response, next) => (db.prepare('update sessions set uses = uses + 1').run(), next()));
    for (const [name, store] of Object.entries(stores)) {
      app.post('/' + name, (_request, response) => (store(true), response.json({})));
      app.post('/idle-' + name, (_request, response) => (store(settings.isOpen), response.json({ id: Math.random() })));
    }
    app.get('/all', (_request, response) => response.json([items, readFileSync(file, 'utf8')]));
    app.get('/health', (_request, response) => response.json([Date.now()]));`;
  const tests = `
    const { app, settings } = await import('./app.js');
    settings.isOpen = true;
    ${TESTS.slice(TESTS.indexOf('const server'), TESTS.indexOf('const user'))}
    import assert from 'node:assert';
    import { once } from 'node:events';
    for (const name of ['sqlite', 'file', 'memory']) for (const path of ['/', '/idle-']) await send(path + name, {});
    for (const path of ['/all', '/health']) await send(path);
    server.close().closeAllConnections();`;
  const files = { 'app.js': app, 'package.json': JSON.stringify({ type: 'module' }), '.env.example': '' };
  const { sandbox, pathOf, init } = projectWith(tests, files);
  expect(await init(), sandbox.stdout + sandbox.stderr).toBe(0);
  expect(sandbox.stdout).toMatch(/^INCOMPLETE {2}system, seed 1/m);
  const untested = /untested: \[(.*?)\]/s.exec(readFileSync(pathOf('lockstep/system.ts'), 'utf8'))?.[1];
  expect(untested?.match(/POST [^']+/g)).toEqual([
    'POST /idle-sqlite',
    'POST /idle-file',
    'POST /idle-memory',
  ]);
});

it("quotes the database's error if the tests need tables that nothing has created", async () => {
  const { sandbox, init } = projectWith("await (await import('./app.js')).pool.query('delete from users');");
  expect(await init()).toBe(2);
  expect(sandbox.stderr).toContain(
    'database began empty, and the tests failed with: relation "users" does not exist',
  );
  expect(sandbox.stderr).toContain('into schema.sql');
});

it('leaves no system if the tests make no request, so that the next attempt records them again', async () => {
  const { sandbox, pathOf, init } = projectWith('');
  expect(await init()).toBe(2);
  expect(sandbox.stderr).toContain('no HTTP request was recorded');
  expect(existsSync(pathOf('lockstep/system.ts'))).toBe(false);
});
