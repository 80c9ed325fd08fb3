import { createRequire } from 'node:module';
import { KILL, forgetful, server } from '../../../gates/testing/small-campaigns.ts';
import type { Case } from '../../../gates/testing/small-campaigns.ts';

/* Systems that would pass although their runs have shown nothing, or have shown a failure. */

/** Sends a request each second, to these paths in turn, and kills the service at one of these times. */
export const killedAt = (seconds: string, paths = "['']"): string =>
  `...service, faults: ['kill'], duration: '30s', properties: [answersInTheEnd()], generate: () => ({
    faults: [{ at: ${seconds} * SECOND, fault: { kind: 'crash', node: 'app', signal: 'SIGKILL' } }],
    requests: Array.from({ length: 29 }, (_, n) => ({ at: (n + 0.5) * SECOND, node: 'ann', body: { url: 'http://app/' + ${paths}[n % ${paths}.length] } })),
  })`;

const SOLD = "fs.appendFileSync('sold', 'x'); if (fs.statSync('sold').size > 12) status = 409";
const IS_RESTARTED = "const isRestarted = fs.existsSync('a'); fs.writeFileSync('a', '');";

const REFUSALS: Record<string, Case> = {
  ...Object.fromEntries(
    [400, 409, 422].map((status) => [
      `a status ${status} that begins with a fault, unlike that of a shop that sells out`,
      {
        wrong: killedAt('3'),
        files: { 'app.mjs': forgetful(status) },
        rightFiles: { 'app.mjs': server(SOLD.replace('409', String(status))) },
        says: `the status ${status} of GET http://app/, which first came after a fault`,
      },
    ]),
  ),
  'a failure in the body that outlasts a fault, unlike one that ends': {
    wrong: killedAt('3'),
    files: { 'app.mjs': server('if (isRestarted) return response.end(\'{"ok":false}\')', IS_RESTARTED) },
    rightFiles: {
      'app.mjs': server('if (isRestarted && count < 9) return response.end(\'{"ok":false}\')', IS_RESTARTED),
    },
    says: 'the failure in the body of GET http://app/, which first came after a fault',
  },
  'a refusal that begins with a fault, unless it is declared': {
    wrong: killedAt('3'),
    right: `${killedAt('3')}, isServed: ({ status }) => status < 500`,
    files: { 'app.mjs': forgetful(409) },
    says: 'lasted to the end of the run',
  },
  'one resource that stays locked, unlike one that is often locked': {
    wrong: killedAt('3', "['job1', 'job2']"),
    files: { 'app.mjs': server("if (isRestarted && request.url === '/job1') status = 409", IS_RESTARTED) },
    rightFiles: { 'app.mjs': server('if (count % 5 !== 1) status = 409') },
    says: 'the status 409 of GET http://app/{',
  },
};

const listing = (order: string) =>
  `...machines, nodes: { a: { ...counter, start: () => ({ orders: [] }), step: (state, input, _now, out) => (out.respond(input.id, 'ok'), ${order}) } },
  properties: [always('p', (world) => world.state('a')?.orders.every((n) => n > 0) ?? true)]`;

const withView = (view: string) => ({
  'schema.sql': `create table sales (n int); create table others (n int); create view debts as ${view};`,
});
const inserting = (table: string) =>
  server(
    `const client = new pg.Client('postgres://shop@db/shop'); await client.connect();
    await client.query('insert into ${table} values (1)'); await client.end()`,
    `import pg from ${JSON.stringify(createRequire(import.meta.url).resolve('pg'))};`,
  );
const shop = (invariant: string) =>
  `...serviceOf(program('./app.mjs'), { db: postgres({ schema: './schema.sql', invariants: { solvent: '${invariant}' } }) })`;

export const INVARIANTS: Record<string, Case> = {
  'an invariant that ignores its argument, unlike a plain placeholder': {
    wrong: "...machines, properties: [always('p', () => counter.timers.length === 0)]",
    right: "...machines, properties: [always('p', () => true)]",
    says: 'because it reads nothing from its argument',
  },
  'an invariant on a node that does nothing': {
    wrong: "...machines, properties: [always('p', (world) => world.state('b')?.count !== -1)]",
    right: "...machines, properties: [always('p', (world) => world.state('a')?.count !== -1)]",
    says: 'which has taken no step',
  },
  'an invariant on the elements of a list that stays empty': {
    wrong: listing('state'),
    right: listing('{ orders: [1] }'),
    says: 'searches only empty lists',
  },
  'a whole view of a table without rows': {
    wrong: shop('select * from debts'),
    files: { 'app.mjs': inserting('others'), ...withView('select * from sales where n < 0') },
    rightFiles: { 'app.mjs': inserting('sales') },
    says: 'solvent, because sales never had a row',
  },
  'a part of such a view, which itself need not have rows': {
    wrong: shop('select * from debts where n < -5'),
    files: { 'app.mjs': inserting('others'), ...withView('select * from sales where n < 0') },
    rightFiles: { 'app.mjs': inserting('sales') },
    says: 'solvent, because sales never had a row',
  },
};

/** The node `a` passes each request on to `b`, and saves. */
const FORWARDING = `nodes: { b: counter, a: { ...counter, step: (state, input, now, out) => {
  if (input.kind === 'request') { out.save(state.count); out.send(0, { kind: 'add' }); }
  return counter.step(state, input, now, out);
} } }`;

/** After a restart, it responds with 503 until a lease of the given length has expired. */
export const leased = (minutes: number): string =>
  server(
    `if (isRestarted && Date.now() < began + ${minutes} * 60_000) status = 503`,
    `${IS_RESTARTED} const began = Date.now();`,
  );

const FAILS_ONCE = server('', `${IS_RESTARTED} if (!isRestarted) process.exit(1);`);

export const OMISSIONS: Record<string, Case> = {
  'a recovery that takes hours, unlike one that waits for a lease': {
    wrong: `...service, ${KILL}, properties: [answersInTheEnd()]`,
    files: { 'app.mjs': leased(720) },
    rightFiles: { 'app.mjs': leased(12) },
    says: 'because it needed all clocks to be moved ahead',
  },
  'a start that fails for no known reason, unless that is declared': {
    wrong: '...service',
    right: "...serviceOf(program('./app.mjs', { tolerate: ['exit code 1'] }))",
    files: { 'app.mjs': FAILS_ONCE },
    says: 'the starts of app, because one failed although there was no fault',
  },
  'a public service that has no mock': {
    wrong: '...service',
    right:
      "...serviceOf(program('./app.mjs'), { api: httpService({ host: 'metrics.example', faults: [], routes: { 'GET /': () => ({}) } }) })",
    files: { 'app.mjs': server("await fetch('https://metrics.example/').catch(() => {})") },
    says: 'the connection from app to metrics.example, because no node has that name',
  },
  ...Object.fromEntries(
    ['partition', 'isolate', 'cut', 'flap', 'clog', 'lossy', 'slow', 'duplicate', 'diskSlow', 'diskFull'].map(
      (kind) => [
        `the fault ${kind} among nodes that neither send nor save`,
        {
          wrong: `...machines, faults: ['${kind}']`,
          right: `...machines, faults: ['${kind}'], ${FORWARDING}`,
          seeds: 6,
          says: `the effect of the fault '${kind}', because it never met`,
        },
      ],
    ),
  ),
  ...Object.fromEntries(
    ['diskFull: { node: app }', 'diskSlow: { node: app, latency: 1s }'].map((fault) => [
      `the fault ${fault} of a program without files`,
      {
        wrong: '...service',
        scenario: Array(2).fill(`generate: [requests]\nduration: 5s\nfaults: [{ at: 1s, ${fault} }]`),
        rightFiles: { 'app.mjs': server("try { fs.writeFileSync('a', 'b', { flush: true }); } catch {}") },
        says: 'because it never met a program that',
      },
    ]),
  ),
};

/** The service is killed after the first of three requests, and the run is not prolonged. */
const LISTED = `duration: 30s
requests: [${[2, 15, 25].map((at) => `{ at: ${at}s, node: ann, body: { url: 'http://app/' } }`).join()}]
faults: [{ at: 5s, crash: app, signal: SIGKILL, for: 1s }]`;

/** The service is killed before its first request. Its first route is always served. */
export const KILLED_EARLY = killedAt('0.4', "['health', 'notes']");

/** After a restart, it runs this code for each request to `/notes`. */
export const brokenNotes = (code: string): string =>
  server(
    `if (isRestarted && request.url === '/notes') { ${code} }`,
    `${IS_RESTARTED} const began = Date.now();`,
  );

export const FAILURES: Record<string, Case> = {
  ...REFUSALS,
  'a denial that no success has preceded, unlike one that ends': {
    wrong: KILLED_EARLY,
    files: { 'app.mjs': brokenNotes('status = 403') },
    rightFiles: { 'app.mjs': brokenNotes('if (count < 9) status = 403') },
    says: 'the status 403 of GET http://app/notes, which first came after a fault',
  },
  'an outage that no success has preceded, unlike the wait for a lease': {
    wrong: `${KILLED_EARLY}, defaultProperties: false`,
    files: { 'app.mjs': brokenNotes('status = 503') },
    rightFiles: { 'app.mjs': brokenNotes('if (Date.now() < began + 5 * 60_000) status = 503') },
    says: 'the outage of GET http://app/notes after a fault',
  },
  'a denial that begins with a fault, unlike that of a quota that runs out': {
    wrong: killedAt('3'),
    files: { 'app.mjs': forgetful(401) },
    rightFiles: { 'app.mjs': server(SOLD.replace('409', '401')) },
    says: 'but never came when that run was repeated without faults',
  },
  'listed requests that fail for good, unlike those that wait for a lease': {
    wrong: '...service, properties: [answersInTheEnd()]',
    scenario: [LISTED, LISTED],
    files: { 'app.mjs': forgetful(503) },
    rightFiles: { 'app.mjs': leased(2) },
    says: 'the outage of GET http://app/',
  },
};
