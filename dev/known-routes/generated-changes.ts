import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { useFeatures } from './flow.ts';

/** The text of each file, by its path. */
export type Files = Readonly<Record<string, string>>;

/** A branch that makes one route of the service wrong. */
export interface GeneratedChange {
  readonly title: string;
  readonly before: Files;
  readonly after: Files;
}

/** The two versions of each file that a change needs. A missing version is a missing file. */
type Edit = (path: string, files: Files) => Readonly<Record<string, readonly [string, string?]>>;

/** The features that are wrong only if two requests overlap, so that a lock in memory corrects them. */
const RACY = [
  '/wallets',
  '/invoices',
  '/shifts',
  '/rooms',
  '/me',
  '/text-messages',
  '/wiki',
  '/pull-requests',
];
/** Correct features that rely on a lock of the database, and those that rely on a transaction. */
const LOCKING = ['/transfers', '/teams', '/budgets'];
const ATOMIC = ['/members', '/photos', '/payouts'];

const BOB = { authorization: 'Bearer token-of-bob' };

const LOCK = `let last = Promise.resolve();
const IS_ON = true;
export function oneAtATime(req, res, next) {
  if (req.method === 'GET' || !IS_ON) return next();
  last = last.then(() => new Promise((done) => (res.on('close', done), next())));
}
export function guardsFor(path) {
  return path === '/' ? [] : [oneAtATime];
}
`;
const IMPORT = "import { guardsFor, oneAtATime } from './lock.mjs';\n";
const ROUTERS = /^app\.use\(accounts.*\n/m;
const PLUGINS = `for (const name of (await import('node:fs')).readdirSync('.'))
  if (name.endsWith('.plugin.mjs')) (await import('./' + name)).default(app);\n`;

/** The requests of some features, sent to the service in the same process. */
const TEST = `import { readFileSync } from 'node:fs';
import app from './server.mjs';
const server = app.listen(0, '127.0.0.1', async () => {
  for (const { path, ...request } of JSON.parse(readFileSync('requests.json', 'utf8')))
    await (await fetch('http://127.0.0.1:' + server.address().port + path, request)).text();
  process.exit();
});
`;

function replaced(text: string | undefined, pattern: string | RegExp, replacement: string): string {
  const result = text?.replace(pattern, replacement);
  if (result === undefined || result === text) throw new Error(`${String(pattern)} does not fit the service`);
  return result;
}

/** Finds the file that registers a feature's route, and a pattern for that registration up to its handler. */
function registrationOf(path: string, files: Files): { file: string; text: string; head: RegExp } {
  const head = new RegExp(`^\\w+\\.(?:post|put|patch|delete)\\('${path}[^']*', `, 'm');
  const [file = '', text = ''] = Object.entries(files).find(([, each]) => head.test(each)) ?? [];
  return { file, text, head };
}

const serverWith = (files: Files, replacement: string): string =>
  IMPORT + replaced(files['server.mjs'], ROUTERS, replacement);
const guard = (path: string): string => `app.use('${path}', oneAtATime);\n`;

/** Changes `lock.mjs`, while the server uses it in one way. */
const inLock =
  (use: (path: string) => string, pattern: string, replacement: string): Edit =>
  (path, files) => {
    const server = serverWith(files, `${use(path)}$&`);
    return { 'server.mjs': [server, server], 'lock.mjs': [LOCK, replaced(LOCK, pattern, replacement)] };
  };

const KINDS: readonly (readonly [string, readonly string[], Edit])[] = [
  [
    'removes a middleware from a route',
    RACY,
    (path, files) => {
      const { file, text, head } = registrationOf(path, files);
      return { [file]: [IMPORT + replaced(text, head, '$&oneAtATime, '), IMPORT + text] };
    },
  ],
  [
    'removes a middleware from the application',
    RACY,
    (path, files) => ({
      'server.mjs': [serverWith(files, `${guard(path)}$&`), serverWith(files, '$&\n')],
    }),
  ],
  [
    'moves a middleware behind the routes',
    RACY,
    (path, files) => ({
      'server.mjs': [serverWith(files, `${guard(path)}$&`), serverWith(files, `$&${guard(path)}`)],
    }),
  ],
  ['changes the function of a middleware', RACY, inLock(guard, "=== 'GET'", "!== 'GET'")],
  ['changes a constant of a middleware', RACY, inLock(guard, 'IS_ON = true', 'IS_ON = false')],
  [
    'changes a function that runs at the start and in a read',
    RACY,
    inLock(
      (path) => `app.get('/guards', (_req, res) => res.json(guardsFor('/')));
      for (const each of guardsFor('${path}')) app.use('${path}', each);\n`,
      "path === '/'",
      "path.startsWith('/')",
    ),
  ],
  [
    'deletes a plugin',
    RACY,
    (path, files) => {
      const server = serverWith(files, `${PLUGINS}$&`);
      return {
        'server.mjs': [server, server],
        'lock.plugin.mjs': [`${IMPORT}export default (app) => ${guard(path)}`],
      };
    },
  ],
  [
    'registers a route',
    RACY,
    (path, files) => {
      const { file, text, head } = registrationOf(path, files);
      return { [file]: [replaced(text, head, 'if (false) $&'), text] };
    },
  ],
  [
    'removes a lock from a handler',
    LOCKING,
    (path, files) => {
      const { file, text, head } = registrationOf(path, files);
      const lock = new RegExp(`(${head.source}[^]*?)(?: for (?:no key )?update|, 'serializable')`, 'm');
      return { [file]: [text, replaced(text, lock, '$1')] };
    },
  ],
  [
    'removes the transaction from a shared function',
    ATOMIC,
    (_path, { 'connections.mjs': text = '' }) => ({
      'connections.mjs': [text, replaced(text, /`begin .*`/, "'select 1'")],
    }),
  ],
];

/** Each kind of change occurs once in this many. */
export const KIND_COUNT = KINDS.length;

/** Returns the change with a number. Its tests use the changed feature, one that stays correct, and some reads. */
export async function generatedChange(number: number): Promise<GeneratedChange> {
  const [kind, paths, edit] = KINDS[number % KIND_COUNT] ?? [];
  const path = paths?.[number % paths.length];
  if (path === undefined || edit === undefined) throw new RangeError(`there is no change ${number}`);
  const sources = readdirSync(import.meta.dirname).filter((name) => name.endsWith('.mjs'));
  const service: Files = Object.fromEntries(
    sources.map((name) => [name, readFileSync(join(import.meta.dirname, name), 'utf8')]),
  );
  const files = {
    ...service,
    'server.mjs': replaced(service['server.mjs'], 'app.listen(8080)', 'export default app'),
    'lock.mjs': LOCK,
    'test.mjs': TEST,
    'requests.json': JSON.stringify(await requestsOf([path, '/labels'])),
  };
  const edits = Object.entries(edit(path, files));
  const version = (at: 0 | 1): Files => ({
    ...files,
    ...Object.fromEntries(
      edits.flatMap(([name, texts]) => (texts[at] === undefined ? [] : [[name, texts[at]]])),
    ),
  });
  return { title: `${kind} (${path})`, before: version(0), after: version(1) };
}

async function requestsOf(features: readonly string[]): Promise<readonly object[]> {
  // Some races need a second user.
  const requests: object[] = [
    { path: '/health' },
    { path: '/guards', headers: BOB },
    { path: '/labels', headers: BOB },
  ];
  await useFeatures((credentials) => (_expected, method, path, json, extra) => {
    const headers = { 'content-type': 'application/json', ...credentials, ...extra };
    if (features.some((feature) => `${path}/`.startsWith(`${feature}/`)))
      requests.push({ method, path, headers, body: JSON.stringify(json) });
    return Promise.resolve();
  });
  return requests;
}
