import { createRequire } from 'node:module';
import { KILL, forgetful, server } from '../../../gates/testing/small-campaigns.ts';
import type { Case } from '../../../gates/testing/small-campaigns.ts';

/* Systems with a mistake in their programs, their invariants or their options. */

const ECHO =
  "(await import('node:net')).createServer((socket) => socket.on('error', () => {}).pipe(socket)).listen(7);";

/** Each request takes a connection to `db` from `idle`, or opens one, and then does this with it. */
const caller = (afterwards: string) =>
  server(
    `const socket = idle.pop() ?? connect(7, 'db'); socket.write('a'); await once(socket, 'data'); ${afterwards}`,
    "import { connect } from 'node:net'; import { once } from 'node:events'; const idle = [];",
  );

const FILE_STORE = `import * as fs from 'node:fs';
  export const set = (key, value) => void fs.writeFileSync(key, value);
  export const get = (key) => (fs.existsSync(key) ? fs.readFileSync(key, 'utf8') : null);`;

/** Two stores that do not replicate, with an entry that accepts their stale reads. */
const unreplicated = (cause: string) =>
  `nodes: { one: program('./app.mjs'), two: program('./app.mjs') }, faults: [], duration: '3s',
  properties: [fine, lockstep.linearizableStore({ write: 'set', read: 'get' })],
  accept: [{ failure: 'linearizable-store | all | A read does not return the latest write.${cause}', reason: 'Known.' }]`;

/** A service whose requests send these statements to a database with an invariant. */
const SHOP =
  "...serviceOf(program('./app.mjs'), { db: postgres({ schema: './schema.sql', invariants: { positive: 'select * from sales where n < 0' } }) })";
const SALES = `create table sales (n int);
  create function sell() returns void language sql as 'insert into sales values (1)';`;
const sending = (...statements: readonly string[]) =>
  server(
    `const client = new pg.Client('postgres://shop@db/shop'); await client.connect();
    for (const each of ${JSON.stringify(statements)}) await client.query(each);
    await client.end()`,
    `import pg from ${JSON.stringify(createRequire(import.meta.url).resolve('pg'))};`,
  );

const IS_RESTARTED = "const isRestarted = fs.existsSync('a'); fs.writeFileSync('a', '');";

/** Reads `key1` before a crash, and this key several times after it. */
const reading = (key: string) =>
  `...service, faults: ['kill'], duration: '10s', properties: [answersInTheEnd()], generate: () => ({
    faults: [{ at: 3 * SECOND, fault: { kind: 'crash', node: 'app', signal: 'SIGKILL' } }],
    requests: [1, 6, 7, 8, 9].map((at) => ({ at: at * SECOND, node: 'ann', body: { url: 'http://app/' + (at < 3 ? 'key1' : '${key}') } })),
  })`;

/** A server that tries to connect to this address for each request, and ignores the outcome. */
const connecting = (address: string) =>
  server(
    `(await import('node:net')).connect(${address}, function () { this.destroy(); }).on('error', () => {})`,
  );

/** A client that passes its requests on to `a`, and runs this code after each message. */
const asking = (afterSending: string) =>
  `...machines, requests: { ann: ['add'] }, nodes: { a: counter, ann: { group: 'client', process: {
    timers: ['retry'], start: () => [], step(open, input, _now, out) {
      if (input.kind === 'receive') return open.forEach((id) => out.respond(id, 'done')), [];
      if ((input.kind === 'request') === (open.length === 0)) { out.send(0, { kind: 'add' }); ${afterSending} }
      return input.kind === 'request' ? [...open, input.id] : open;
    } } } }`;

const COUNTS = "properties: [always('p', (world) => world.state('a')?.count !== -1)]";

export const WARNINGS: Record<string, Case> = {
  'an error that only restart accepts': {
    wrong: "...serviceOf(program('./app.mjs', { restart: '1s' }))",
    right: "...serviceOf(program('./app.mjs', { restartAfter: '1s', tolerate: ['tired'] }))",
    files: { 'app.mjs': server("if (count === 4) throw new Error('tired')") },
    says: 'replace it with restartAfter and tolerate',
  },
  'long outages that the duration shortens': {
    wrong: "...serviceOf(program('./app.mjs'), { db: redis() }), faults: {}, properties: [answersInTheEnd()]",
    right:
      "...serviceOf(program('./app.mjs'), { db: redis() }), faults: { also: ['longOutage'] }, properties: [answersInTheEnd()]",
    says: 'the long outages are shortened',
  },
  'a recovery that the final checks exceed': {
    wrong: "...service, recovery: '20s', properties: [answersInTheEnd()]",
    right: "...service, recovery: '2m', properties: [answersInTheEnd()]",
    says: 'the option recovery sets no limit',
  },
  'a goal that is never reached': {
    wrong: '...service',
    files: { 'app.mjs': server("sometimes('late', count < 0)") },
    rightFiles: { 'app.mjs': server("sometimes('late', count > 1)") },
    says: "sometimes('late') was never true",
  },
  'a timeout in microseconds': {
    wrong: '...service, requests: { ann: [{ ...get, timeout: 5 * SECOND }] }',
    right: "...service, requests: { ann: [{ ...get, timeout: '5s' }] }",
    says: "Did you mean '5s'?",
  },
  'an objective in milliseconds': {
    wrong: '...machines, faults: [], objectives: { p99: 2000 }',
    right: "...machines, faults: [], objectives: { p99: '2ms' }",
    says: "Did you mean '2s'?",
  },
  'headers that replace the token': {
    wrong:
      "...service, requests: { ann: [get, { url: 'http://app/login' }] }, nodes: { ...service.nodes, ann: httpClient({ login: { url: 'http://app/login' }, headers: { accept: 'a/b' } }) }",
    right: "...service, nodes: { ...service.nodes, ann: httpClient({ login: { url: 'http://app/login' } }) }",
    files: {
      'app.mjs': server(
        "if (request.url === '/' && count % 2 === 1 && !request.headers.authorization) status = 401",
      ),
    },
    says: "has replaced the login's token",
  },
  'webhooks without a URL': {
    wrong:
      "...serviceOf(httpService({ faults: [], routes: { 'GET /': ({ webhook }) => (webhook({}), { status: 200 }) } }))",
    right:
      "...serviceOf(httpService({ faults: [], webhooks: 'http://hooks/', routes: { 'GET /': ({ webhook }) => (webhook({}), { status: 200 }) } }), { hooks: program('./app.mjs') })",
    says: 'the webhooks of app are dropped',
  },
  "a scenario's network that drops the system's order": {
    wrong: "...machines, network: { order: 'fifo' }",
    scenario: [
      'generate: [requests]\nnetwork: { latency: 5ms }',
      'generate: [requests]\nnetwork: { order: fifo }',
    ],
    says: 'drops its order',
  },
  'the older set of generated faults': {
    wrong: '...service',
    scenario: ['generate: [faults, requests]\nduration: 5s', 'generate: [all]'],
    says: 'write generate: [all]',
  },
  'an invariant on a state that never changes, which may be meant': {
    wrong: `...machines, nodes: { a: replying('ok', 0) }, isServed: () => true, ${COUNTS}`,
    right: `...machines, nodes: { a: replying('ok', 1) }, ${COUNTS}`,
    says: 'which no step has changed',
  },
  'timers in milliseconds': {
    wrong:
      "...machines, nodes: { a: { ...counter, timers: ['t'], start: (...all) => (all[4].setTimer('t', 150, 3000), { count: 0 }) } }",
    right:
      "...machines, nodes: { a: { ...counter, timers: ['t'], start: (...all) => (all[4].setTimer('t', '150ms', '3s'), { count: 0 }) } }",
    says: "Did you mean '3s'?",
  },
  'a long run of state machines': {
    wrong: "...machines, duration: '1h'",
    right: '...machines',
    says: 'has no more faults and requests',
  },
  'an outage that never ends': {
    wrong: `...service, ${KILL}, duration: '20s', defaultProperties: false, isServed: () => true`,
    files: { 'app.mjs': forgetful(503) },
    rightFiles: { 'app.mjs': forgetful(200) },
    says: 'lasted to the end of the run',
  },
  'an invariant that reads the real clock': {
    wrong: "...machines, properties: [always('p', (world) => world.state('a')?.count !== -Date.now())]",
    right: "...machines, properties: [always('p', (world) => world.state('a')?.count !== -1 - world.now)]",
    says: 'calls Date.now at ./system.ts:',
  },
  'a server error without a fault, but not one after a fault': {
    wrong: `...service, ${KILL}, defaultProperties: false`,
    files: { 'app.mjs': server('if (count === 2) status = 500') },
    rightFiles: {
      'app.mjs': forgetful(200).replace(
        'status = 200;',
        'status = 200; if (isRestarted && count < 3) return response.writeHead(503).end();',
      ),
    },
    seeds: 6,
    says: 'returned status 50',
  },
  'a call that is rejected without a fault': {
    wrong: "...service, nodes: { app: program('./app.mjs') }, requests: { app: [{ call: 'next' }] }",
    files: {
      'app.mjs': "let n = 0; export function next() { if (++n === 2) throw new Error('no'); return n; }",
    },
    rightFiles: { 'app.mjs': 'let n = 0; export const next = () => (++n === 2 ? null : n);' },
    says: 'the call next was rejected',
  },
  'an exit that the system has not named': {
    wrong: "...serviceOf(program('./app.mjs', { restart: '100ms' }))",
    right: "...serviceOf(program('./app.mjs', { restartAfter: '100ms', tolerate: ['tired'] }))",
    files: { 'app.mjs': server("if (count === 3) setTimeout(() => { throw new Error('tired'); })") },
    says: 'with an uncaught error',
  },
  'a long poll that is not declared': {
    wrong:
      "...service, requests: { ann: [get, { url: 'http://app/poll', timeout: '1s' }] }, properties: [fine], defaultProperties: false",
    right:
      "...service, requests: { ann: [get, { url: 'http://app/poll', timeout: '1s' }] }, properties: [answersInTheEnd({ mayWait: ['GET http://app/poll'] })]",
    files: { 'app.mjs': server("if (request.url === '/poll' && count % 2 === 0) return") },
    says: 'got no response while no fault was active',
  },
  'an accepted failure without its cause': {
    wrong: unreplicated(''),
    right: unreplicated(' The node that served it was connected, and lacks the write.'),
    files: { 'app.mjs': FILE_STORE },
    says: 'lacks the write." is only one of the causes',
  },
};

export const GAPS: Record<string, Case> = {
  'a misspelt field of a state': {
    wrong: "...machines, properties: [always('p', (world) => world.state('a')?.cuont !== -1)]",
    right: "...machines, properties: [always('p', (world) => world.state('a')?.count !== -1)]",
    says: "the field 'cuont' that p reads in a state, which is always absent",
  },
  'a parsed body that is taken for a text': {
    wrong:
      "...service, properties: [always('p', ({ responses }) => responses.every(({ response }) => !String(response.body).includes('bad')))]",
    right:
      "...service, properties: [always('p', ({ responses }) => responses.every(({ response }) => response.body?.token !== 'bad'))]",
    says: 'but it converts that to [object Object]',
  },
  'a latency that errors meet': {
    wrong: "...service, objectives: { p99: '1s' }, defaultProperties: false",
    right: "...service, objectives: { p99: '1s', served: '1 %' }, defaultProperties: false",
    files: { 'app.mjs': server('if (count > 1) status = 503') },
    says: 'met mostly by requests that were not served',
  },
  'requests without a response': {
    wrong: '...machines, nodes: { a: { ...counter, step: ({ count }) => ({ count: count + 1 }) } }',
    right:
      "...machines, nodes: { a: { ...counter, step: ({ count }) => ({ count: count + 1 }) } }, responses: 'none'",
    says: 'the requests, which got no response',
  },
  'responses that all look like refusals': {
    wrong: "...machines, nodes: { a: replying({ kind: 'rejected' }, 1) }",
    right: "...machines, nodes: { a: replying({ kind: 'rejected' }, 1) }, isServed: () => true",
    says: 'the requests, which seem to be all refused',
  },
  'requests that change nothing': {
    wrong: "...machines, nodes: { a: replying('closed', 0) }",
    right: "...machines, nodes: { a: replying('closed', 0) }, isServed: (response) => response === 'closed'",
    says: 'which changed nothing',
  },
  'a server whose every body is a refusal': {
    wrong: '...service',
    right: '...service, isServed: ({ status }) => status === 200',
    files: {
      'app.mjs': server(`return response.end('{"ok":false}')`, '').replace(
        'response.end(',
        "response.setHeader('content-type', 'application/json').end(",
      ),
    },
    says: 'the requests, which seem to be all refused',
  },
  'a member that is silent after its restart': {
    wrong: '...machines, nodes: { a: amnesiac }',
    right: "...machines, nodes: { a: amnesiac }, faults: { except: ['crash'] }",
    seeds: 10,
    says: 'the restarted node a, which never sent',
  },
  'a server that serves nothing after its restart': {
    wrong: `...service, ${KILL}, duration: '20s', defaultProperties: false`,
    files: { 'app.mjs': forgetful(503) },
    rightFiles: { 'app.mjs': forgetful(200) },
    says: 'the restart of app, after which no request was ever served again',
  },
  'a program that never listens': {
    wrong: "...serviceOf(program('./app.mjs'), { idle: program('./idle.mjs') })",
    files: {
      'app.mjs': server("await fetch('http://idle/').catch(() => {})"),
      'idle.mjs': 'setInterval(() => {}, 1e6);',
    },
    rightFiles: { 'idle.mjs': server('') },
    says: 'the connection from app to idle, because it was always refused',
  },
  'connections that are left open': {
    wrong: "...serviceOf(program('./app.mjs'), { db: program('./db.mjs') }), duration: '1m'",
    files: { 'app.mjs': caller(''), 'db.mjs': ECHO },
    rightFiles: { 'app.mjs': caller('socket.destroy();') },
    says: 'the open connections from app (app.mjs:',
  },
  'connections that are left open, but not those of a pool that only grows': {
    wrong: "...serviceOf(program('./app.mjs'), { db: program('./db.mjs') }), duration: '1m', recovery: '1m'",
    files: { 'app.mjs': caller(''), 'db.mjs': ECHO },
    rightFiles: { 'app.mjs': caller('idle.push(socket);') },
    seeds: 10,
    says: 'grow from one quiet period to the next',
  },
  'connections that are meant to stay': {
    wrong: "...serviceOf(program('./app.mjs'), { db: program('./db.mjs') }), duration: '1m'",
    right:
      "...serviceOf(program('./app.mjs'), { db: program('./db.mjs') }), duration: '1m', defaultProperties: false",
    files: { 'app.mjs': caller(''), 'db.mjs': ECHO },
    says: 'grow from one quiet period to the next',
  },
  'invariants whose database only rolls back': {
    wrong: SHOP,
    files: { 'app.mjs': sending('begin', 'insert into sales values (1)', 'rollback'), 'schema.sql': SALES },
    rightFiles: {
      'app.mjs': sending('set synchronous_commit = off', 'begin', 'insert into sales values (1)', 'commit'),
    },
    says: 'the invariants of db, which saw only its initial data',
  },
  'invariants whose database is only read, but not if a function writes': {
    wrong: SHOP,
    files: { 'app.mjs': sending('select * from sales'), 'schema.sql': SALES },
    rightFiles: { 'app.mjs': sending('select sell()') },
    says: 'the invariants of db, which saw only its initial data',
  },
  'a client that never repeats its message': {
    wrong: asking(''),
    right: asking("out.setTimer('retry', '500ms', '600ms');"),
    seeds: 6,
    says: 'the requests of ann, of which',
  },
  'a client that may leave a request open': {
    wrong: asking(''),
    right: `${asking('')}, responses: 'optional'`,
    seeds: 6,
    says: 'never got a response',
  },
  'a host that is no node': {
    wrong: "...serviceOf(program('./app.mjs'), { db: program('./db.mjs') })",
    files: { 'app.mjs': connecting("7, 'pgmain'"), 'db.mjs': ECHO },
    rightFiles: { 'app.mjs': connecting("7, 'db'") },
    says: 'the connection from app to pgmain, because no node has that name',
  },
  'a database that is expected on the same machine': {
    wrong: '...service',
    files: { 'app.mjs': connecting("5432, 'localhost'") },
    rightFiles: { 'app.mjs': `${ECHO.replace('(7)', '(5432)')} ${connecting("5432, 'localhost'")}` },
    says: 'the connection from app to localhost:5432, because it was always refused',
  },
  'a fault that meets nothing': {
    wrong: "...service, faults: ['dns']",
    files: { 'app.mjs': server('') },
    rightFiles: {
      'app.mjs': server("await (await import('node:dns/promises')).lookup('ann').catch(() => {})"),
    },
    seeds: 12,
    says: "the effect of the fault 'dns', because it never met",
  },
  'an invariant over a table without rows': {
    wrong: SHOP,
    files: {
      'app.mjs': sending('insert into others values (1)'),
      'schema.sql': `${SALES} create table others (n int);`,
    },
    rightFiles: { 'app.mjs': sending('insert into sales values (1)', 'delete from sales') },
    says: 'positive, because sales never had a row',
  },
  'an invariant over a table without rows, unless the whole table must stay empty': {
    wrong: SHOP,
    right: SHOP.replace(' where n < 0', ''),
    files: {
      'app.mjs': sending('insert into others values (1)'),
      'schema.sql': `${SALES} create table others (n int);`,
    },
    says: 'never had a row',
  },
};

export const FAILURES: Record<string, Case> = {
  'a status 404 that follows a fault for good': {
    wrong: `...service, ${KILL}, properties: [answersInTheEnd()]`,
    right: `...service, ${KILL}, properties: [answersInTheEnd()], requests: { ann: [get, { ...get, url: 'http://app/gone', expectedStatus: 404 }] }`,
    files: { 'app.mjs': forgetful(404) },
    rightFiles: { 'app.mjs': server("if (request.url === '/gone') status = 404") },
    says: 'the status 404 of GET http://app/, which first came after a fault',
  },
  'a status 404 that follows a fault for good, but not for a key that has never existed': {
    wrong: reading('key1'),
    right: reading('key2'),
    files: { 'app.mjs': server("if (isRestarted && request.url !== '/') status = 404", IS_RESTARTED) },
    rightFiles: { 'app.mjs': server("if (request.url === '/key2') status = 404") },
    says: 'the status 404 of GET http://app/{key}, which first came after a fault',
  },
  'a call with a programming error': {
    wrong: "...service, nodes: { app: program('./app.mjs') }, requests: { app: [{ call: 'next' }] }",
    files: { 'app.mjs': 'let n = 0; export const next = () => (++n === 2 ? null.total : n);' },
    rightFiles: { 'app.mjs': 'let n = 0; export const next = () => ++n;' },
    says: 'because without any fault, next() fails',
  },
};
