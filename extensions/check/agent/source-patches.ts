import fs from 'node:fs';
import { createRequire, registerHooks } from 'node:module';
import { join } from 'node:path';
import type { RouteMatch } from './context.ts';
import { patch } from './patch.ts';
import type { AnyFunction } from './patch.ts';
import { TEST_FILES_KEY } from './test-files.ts';

/** Handles a request of the Fetch API. */
export type Fetch = (request: Request) => Response | Promise<Response>;

/** The functions of the agent that the patched sources of libraries call. */
export interface LibraryHooks {
  /** Wraps a function that passes a request to an application without a socket. */
  inject(inject: AnyFunction): AnyFunction;
  fetch(request: Request, next: Fetch): ReturnType<Fetch>;
  /** Receives a function that tells, after the response, which route has matched. */
  route(match: () => RouteMatch): void;
  /** Records that `parent` passes the requests below a path to a router, an application or their middleware. */
  mount(parent: object, path: unknown, child: unknown): void;
  /** Uses a stub that has a state. */
  stub(stub: object, use: () => unknown): unknown;
  /** Receives a lazy query that is being created, and returns it. */
  query(query: { then: AnyFunction }): unknown;
  /** Ties a function to the running request. */
  bind(callback: AnyFunction): AnyFunction;
}

/** Jest gives each test file its own globals, but they all share the `URL` class. */
const HOOKS = "URL[Symbol.for('lockstep.in-place')]";
const TEST_FILES = `URL[Symbol.for('${TEST_FILES_KEY}')]`;
const HONO = /[\\/]hono[\\/]dist[\\/](?:cjs[\\/])?hono-base\.js(?:\?|$)/;

const VITEST_SPY =
  /[\\/](?:@vitest[\\/]spy[\\/]dist[\\/]index|vitest[\\/]dist[\\/]chunks[\\/]spy\.[\w-]+)\.js(?:\?|$)/;
const SINON = /[\\/]sinon[\\/](?:lib[\\/]sinon[\\/]stub|pkg[\\/]sinon[\w-]*)\.c?js(?:\?|$)/;
const STUB = `(${HOOKS}?.stub ?? ((_stub, use) => use()))`;
const reportRoute = (path: string, application: string): string =>
  `${HOOKS}?.route(() => ({ path: ${path}, application: ${application} })); $&`;

/** No patch moves a line. One that does not fit the version of its library changes nothing. */
const PATCHES = [
  {
    file: /[\\/]light-my-request[\\/]index\.js$/,
    find: /$/,
    insert: `\nmodule.exports = module.exports.default = module.exports.inject = ${HOOKS}?.inject(module.exports) ?? module.exports;`,
  },
  {
    file: /[\\/]@hapi[\\/]shot[\\/]lib[\\/]index\.js$/,
    find: /$/,
    insert: `\nexports.inject = ${HOOKS}?.inject(exports.inject) ?? exports.inject;`,
  },
  {
    file: HONO,
    find: /return (this\.#?dispatch\(request, .*\));/,
    insert: `return (${HOOKS}?.fetch ?? ((given, next) => next(given)))(request, (request) => $1);`,
  },
  {
    file: HONO,
    find: /if \(matchResult\[0\]\.length === 1\)/,
    insert: reportRoute('matchResult[0][c.req.routeIndex]?.[0][1]?.path', 'this.routes'),
  },
  {
    file: /[\\/]fastify\w*[\\/]lib[\\/]route\.js$/,
    find: /const request = new context\.Request\(/,
    insert: reportRoute('context.config?.url', "typeof router === 'object' && router.routes"),
  },
  {
    file: /[\\/]@hapi[\\/]hapi[\\/]lib[\\/]request\.js$/,
    find: /this\.raw = \{ req, res \};/,
    insert: reportRoute('this.route?.path', 'this.server?.table?.()'),
  },
  {
    file: /[\\/]koa[\\/]lib[\\/]application\.js$/,
    find: /context\.originalUrl = /,
    insert: reportRoute('context.routerPath ?? context._matchedRoute ?? context.routePath', 'this'),
  },
  {
    file: /[\\/]node_modules[\\/](?:express\w*[\\/]lib[\\/])?router[\\/]index\.js$/,
    find: /layer\.route = undefined/,
    insert: `${HOOKS}?.mount(this, path, fn); $&`,
  },
  {
    file: /[\\/]express\w*[\\/]lib[\\/]application\.js$/,
    find: /fn\.mountpath = path;/,
    insert: `${HOOKS}?.mount(this, path, fn); $&`,
  },
  {
    file: /[\\/]koa-compose[\\/]index\.js$/,
    find: /module\.exports = compose\b/,
    insert: `module.exports = (middleware) => { const all = compose(middleware); ${HOOKS}?.mount(all, '', { middleware }); return all; }`,
  },
  {
    file: /[\\/]koa-mount[\\/]index\.js$/,
    find: /module\.exports = mount\b/,
    insert: `module.exports = (prefix, app) => { const mounted = mount(prefix, app); if (app && prefix !== '/') ${HOOKS}?.mount(mounted, prefix, { middleware: app }); return mounted; }`,
  },
  // Each call takes the next implementation that was given for one call.
  {
    file: /[\\/]jest-mock[\\/]build[\\/]index\.js$/,
    find: /(?<=let specificMockImpl = )(.*)\.shift\(\)/,
    insert: `${STUB}($1, () => $&)`,
  },
  {
    file: VITEST_SPY,
    find: /(?<![\w.])((?:config\.)?once(?:Mock)?Implementations)\.shift\(\)/,
    insert: `${STUB}($1, () => $&)`,
  },
  {
    file: VITEST_SPY,
    find: /\bArrayPrototypeShift\((config\.onceMockImplementations)\)/,
    insert: `${STUB}($1, () => $&)`,
  },
  // A stub of sinon may have a behaviour for each of its calls.
  {
    file: SINON,
    find: /(?<=stubInstance\.behaviors\[)stubInstance\.callCount/,
    insert: `${STUB}(stubInstance, () => $&)`,
  },
  // An interceptor of nock is removed when it has matched.
  {
    file: /[\\/]nock[\\/]lib[\\/]intercepted_request_router\.js$/,
    find: /(?<=const matchedInterceptor = )interceptors/,
    insert: `${STUB}(module, () => [...interceptors])`,
  },
  // All requests share the stub's user, and passport replaces it. Only the tests' own request keeps doing so.
  {
    file: /[\\/]passport-stub[\\/]lib[\\/]passport-stub\.js$/,
    find: /var passport;/,
    insert: `$& var isOwn, state = ${STUB}(exports, () => ((isOwn = true), { ...exports })), _this = isOwn ? exports : { ...state };`,
  },
  // Experiments can make a test fail, and `--bail` would then skip all later tests.
  {
    file: /[\\/]mocha[\\/]lib[\\/]suite\.c?js$/,
    find: /this\._bail = bail;/,
    insert: 'this._bail = false;',
  },
  // Mocha and jest report the test files that they plan and start.
  {
    file: /[\\/]mocha[\\/]lib[\\/]suite\.c?js$/,
    find: /this\.tests\.push\(test\);/,
    insert: `$& ${TEST_FILES}?.plan(test.file);`,
  },
  {
    file: /[\\/]mocha[\\/]lib[\\/]runner\.c?js$/,
    find: /\.emit\(constants\.EVENT_(?:SUITE|TEST)_BEGIN, .*\b(suite|test)\)+;/g,
    insert: `$& ${TEST_FILES}?.start($1.file);`,
  },
  {
    file: /[\\/]jest-runner[\\/]build[\\/]index\.js$/,
    find: /async runTests\(tests,[^)]*\) \{/,
    insert: `$& for (const { path } of tests) ${TEST_FILES}?.plan(path);`,
  },
  {
    file: /[\\/]jest-runner[\\/]build[\\/]\w+\.js$/,
    find: /function runTestInternal\(\s*path,[^)]*\) \{/,
    insert: `$& ${TEST_FILES}?.start(path);`,
  },
  // A client of pg queues its statements, and sends each when the one before it ends, which may be another request's.
  {
    file: /[\\/]pg[\\/]lib[\\/]query\.js$/,
    find: /this\.text = config\.text/,
    insert: `this.submit = ${HOOKS}?.bind(this.submit) ?? this.submit; $&`,
  },
  // Likewise, its pool passes a connection on when another request releases it.
  {
    file: /[\\/]pg-pool[\\/]index\.js$/,
    find: /this\.callback = callback/,
    insert: `this.callback = ${HOOKS}?.bind(callback) ?? callback`,
  },
  // A lazy query starts only when it is awaited.
  {
    file: /[\\/]knex[\\/]lib[\\/](?:query[\\/](?:query)?builder|raw)\.js$/,
    find: /this\.client = client;/,
    insert: `$& ${HOOKS}?.query(this);`,
  },
  {
    file: /[\\/]mongoose[\\/]lib[\\/](?:query|aggregate)\.js$/,
    find: /^function (?:Query|Aggregate)\(.*\) \{/m,
    insert: `$& ${HOOKS}?.query(this);`,
  },
  {
    file: /[\\/]runtime[\\/](?:library|binary|client)\.js$/,
    find: /return(\{(?:get spec\(\)\{[^}]*\},)?then\(.{0,400}?:"PrismaPromise"\})/,
    insert: `return(${HOOKS}?.query??(query=>query))($1)`,
  },
  // Bluebird runs the callbacks of all promises from one queue, in the context of whichever request has started it.
  {
    file: /[\\/]bluebird[\\/]js[\\/]release[\\/]promise\.js$/,
    find: /var haveInternalData = /,
    insert: `[didFulfill, didReject] = [didFulfill, didReject].map((each) => (typeof each === 'function' && ${HOOKS}?.bind(each)) || each); $&`,
  },
];

/** Changes the sources of some libraries as they are loaded, so that they call the hooks. */
export function patchLibraries(hooks: LibraryHooks): void {
  Reflect.set(URL, Symbol.for('lockstep.in-place'), hooks);
  // Both Node and Jest read CommonJS modules with this function.
  patch(fs, 'readFileSync', (_self, args, read) => {
    const content = read(...args);
    const [path] = args;
    const changes = PATCHES.filter(({ file }) => typeof path === 'string' && file.test(path));
    if (changes.length === 0) return content;
    const source = patched(String(content), changes);
    return typeof content === 'string' ? source : Buffer.from(source);
  });
  if ('VITEST' in process.env || ['hono', 'sinon'].some(isInstalled)) registerModuleHook();
}

function isInstalled(name: string): boolean {
  const folders = createRequire(join(process.cwd(), 'index.js')).resolve.paths(name) ?? [];
  return folders.some((folder) => fs.existsSync(join(folder, name)));
}

/** Patches the libraries that are ES modules, which Node does not read through `fs.readFileSync`. */
function registerModuleHook(): void {
  const patches = PATCHES.filter(({ file }) => [HONO, VITEST_SPY, SINON].includes(file));
  registerHooks({
    load(url, context, next) {
      const loaded = next(url, context);
      const changes = patches.filter(({ file }) => file.test(url));
      if (changes.length === 0 || loaded.format !== 'module') return loaded;
      return { ...loaded, source: patched(Buffer.from(loaded.source as Uint8Array).toString(), changes) };
    },
  });
}

function patched(source: string, changes: typeof PATCHES): string {
  return changes.reduce((text, { find, insert }) => text.replace(find, insert), source);
}
