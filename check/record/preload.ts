import type * as Events from 'node:events';
import type * as Fs from 'node:fs';
import type * as Http from 'node:http';
import type * as Module from 'node:module';
import type * as Os from 'node:os';
import type * as Path from 'node:path';
import type * as PerfHooks from 'node:perf_hooks';
import type * as Stream from 'node:stream';
import type * as Url from 'node:url';
import type * as Vm from 'node:vm';
import type * as Threads from 'node:worker_threads';

/*
 * The code in the processes of a test command. Its functions are written to a file as text, so they refer to nothing outside
 * themselves. A process reports to Lockstep by writing a file, and blocks until Lockstep has read the databases and removed it: fake
 * timers and mocked sockets cannot interfere with that.
 */

type Headers = Readonly<Record<string, unknown>>;

/**
 * A message from a test process about the start or the end of a request. `id` is unique among all processes,
 * and bodies are in Base64.
 */
export type Report =
  | {
      readonly kind: 'begin';
      readonly id: string;
      readonly method: string;
      readonly path: string;
      readonly headers: Headers;
      /** The variables that the application sees, if they have changed since the last report of the process. */
      readonly env?: Readonly<Record<string, string>>;
    }
  | {
      readonly kind: 'end';
      readonly id: string;
      readonly body: string;
      readonly response: { readonly status: number; readonly headers: Headers; readonly body: string };
    };

/** Reports a request, and returns the function that reports its end. */
type Begin = (
  method: string,
  path: string,
  headers: Headers,
) => (body: Buffer, status: number, headers: Headers, response: Buffer) => void;

type Method = (this: never, ...args: unknown[]) => unknown;

function reporter(load: NodeJS.Require, folder: string): Begin {
  const { existsSync, renameSync, writeFileSync } = load('node:fs') as typeof Fs;
  const { threadId } = load('node:worker_threads') as typeof Threads;
  const pause = new Int32Array(new SharedArrayBuffer(4));
  let [count, lastEnv] = [0, ''];
  // Jest gives each test file a context with a copy of `process`.
  const vm = load('node:vm') as typeof Vm;
  const { createContext } = vm;
  const contexts: WeakRef<Vm.Context>[] = [];
  Reflect.set(vm, 'createContext', (...args: Parameters<typeof createContext>) => {
    const context = createContext(...args);
    contexts.push(new WeakRef(context));
    return context;
  });
  const envOf = (context: Vm.Context | undefined): unknown =>
    context && vm.runInContext('globalThis.process?.env', context);
  const changedEnv = (): { env?: Record<string, string> } => {
    const text = JSON.stringify(
      contexts
        .slice(-20)
        .map((each) => envOf(each.deref()))
        .findLast(Boolean) ?? process.env,
    );
    const isChanged = text !== lastEnv;
    lastEnv = text;
    return isChanged ? { env: JSON.parse(text) as Record<string, string> } : {};
  };
  const send = (report: Report): void => {
    const file = `${folder}/${report.id}-${report.kind}`;
    try {
      writeFileSync(file, JSON.stringify(report));
      renameSync(file, `${file}.json`);
    } catch {
      return; // a daemon has outlived the recording
    }
    for (let ms = 0; ms < 30_000 && existsSync(`${file}.json`); ms += 1) Atomics.wait(pause, 0, 0, 1);
  };
  return (method, path, headers) => {
    count += 1;
    const id = `${process.pid}-${threadId}-${count}`;
    send({ kind: 'begin', id, method, path, headers, ...changedEnv() });
    return (body, status, sent, bytes) => {
      const response = { status, headers: sent, body: bytes.subarray(0, 65_536).toString('base64') };
      send({ kind: 'end', id, body: body.toString('base64'), response });
    };
  };
}

/**
 * Reports each request that gets a `ServerResponse`. Real servers, and the `inject` of Fastify and hapi,
 * assign a socket to it before the application runs.
 */
function hookResponses(load: NodeJS.Require, begin: Begin): void {
  const { prototype } = (load('node:http') as typeof Http).ServerResponse;
  const { Readable } = load('node:stream') as typeof Stream;
  const wrap = <T>(target: object, name: string, before: (self: T, args: unknown[]) => void): void => {
    const original = Reflect.get(target, name) as Method;
    Reflect.set(target, name, function (this: never, ...args: unknown[]) {
      before(this, args);
      return original.apply(this, args);
    });
  };
  const bytesOf = ([chunk, encoding]: unknown[]): Buffer => {
    if (typeof chunk === 'string')
      return Buffer.from(chunk, typeof encoding === 'string' ? (encoding as BufferEncoding) : 'utf8');
    return ArrayBuffer.isView(chunk) ? Buffer.from(chunk as Uint8Array) : Buffer.alloc(0);
  };

  // The response of hapi's inject does not refer to its request, which is the stream that was created last.
  let lastReadable: unknown;
  wrap(load('node:events') as typeof Events, 'init', (emitter) => {
    if (emitter instanceof Readable) lastReadable = emitter;
  });

  const seen = new WeakSet<object>();
  wrap<Http.ServerResponse>(prototype, 'assignSocket', (response) => {
    const request = (response.req.url === undefined ? lastReadable : response.req) as
      | Http.IncomingMessage
      | undefined;
    const { method, url = '', headers = {} } = request ?? {};
    if (request === undefined || typeof method !== 'string' || !url.startsWith('/') || seen.has(response))
      return;
    const end = begin(method, url, headers);
    const [received, sent]: [Buffer[], Buffer[]] = [[], []];
    let [length, isOpen] = [0, true];
    seen.add(response);
    wrap(request, 'push', (_, args) => received.push(bytesOf(args)));
    const send = (chunk: Buffer, isLast: boolean): void => {
      if (length < 65_536) sent.push(chunk);
      length += chunk.length;
      // The end is reported before the last byte is sent, because the test may reset the database as soon as
      // it has that.
      if (!isLast && !(length >= Number(response.getHeader('content-length')))) return;
      isOpen = false;
      end(Buffer.concat(received), response.statusCode, response.getHeaders(), Buffer.concat(sent));
    };
    // The response object itself is patched, because subclasses may bypass these methods and Express replaces
    // its prototype.
    for (const name of ['write', 'end'])
      Reflect.set(response, name, (...args: unknown[]) => {
        if (isOpen) send(bytesOf(args), name === 'end');
        return (Reflect.get(Object.getPrototypeOf(response) as object, name) as Method).apply(
          response as never,
          args,
        );
      });
  });
}

/** Hono's `app.request` uses nothing of `node:http`, so its source is changed to pass the application to {@link hookHono}. */
function patchHono(path: string, source: string): string {
  if (!/\/hono\/dist\/(?:cjs\/)?hono-base\.js(?:\?|$)/.test(path)) return source;
  return source.replaceAll(
    'return this.fetch(',
    'return (Request[Symbol.for("lockstep")]?.(this) ?? this).fetch(',
  );
}

function hookHono(load: NodeJS.Require, begin: Begin, patch: typeof patchHono, hooks: string): void {
  type Fetch = (request: Request, ...rest: unknown[]) => Promise<Response>;
  const bodyOf = async (message: Request | Response): Promise<Buffer> =>
    Buffer.from(await message.clone().arrayBuffer());
  const recorded = (app: { fetch: Fetch }): { fetch: Fetch } => ({
    async fetch(request, ...rest) {
      const { pathname, search } = new URL(request.url);
      const body = await bodyOf(request);
      const end = begin(request.method, pathname + search, Object.fromEntries(request.headers));
      const response = await app.fetch(request, ...rest);
      const isJson = response.headers.get('content-type')?.includes('json') === true; // a stream may never end
      const sent = isJson ? await bodyOf(response) : Buffer.alloc(0);
      end(body, response.status, Object.fromEntries(response.headers), sent);
      return response;
    },
  });
  // Jest gives tests other globals, but the same Request.
  Reflect.set(Request, Symbol.for('lockstep'), recorded);
  const fs = load('node:fs') as typeof Fs;
  const read = fs.readFileSync as (...args: unknown[]) => unknown;
  Reflect.set(fs, 'readFileSync', (...args: unknown[]) => {
    const content = read(...args);
    const [path] = args;
    if (typeof path !== 'string' || !path.endsWith('hono-base.js')) return content;
    const source = patch(path, String(content));
    return typeof content === 'string' ? source : Buffer.from(source);
  });
  if ((load('node:worker_threads') as typeof Threads).isMainThread)
    (load('node:module') as typeof Module).register(`data:text/javascript,${encodeURIComponent(hooks)}`);
}

/** The file in the folder of the reports that lists the env files which the tests have loaded, one in each line. */
export const LOADED_ENV_FILES = 'env-files.txt';

/** Lists the env files that the process loads: with Node's option or function, or with a library such as dotenv. */
function listEnvFiles(load: NodeJS.Require, list: string): void {
  const fs = load('node:fs') as typeof Fs;
  const { appendFileSync, existsSync } = fs;
  const paths = load('node:path') as typeof Path;
  const { fileURLToPath } = load('node:url') as typeof Url;
  const add = (file: unknown): void => {
    const path = paths.resolve(file instanceof URL ? fileURLToPath(file) : String(file));
    if (existsSync(paths.dirname(list))) appendFileSync(list, `${path}\n`);
  };
  const watch = (target: object, name: string, pattern: RegExp): void => {
    const original = Reflect.get(target, name) as Method | undefined;
    if (original === undefined) return;
    Reflect.set(target, name, function (this: never, ...args: unknown[]) {
      const [result, [file = '.env']] = [original.apply(this, args), args];
      if (pattern.test(String(file))) add(file);
      return result;
    });
  };
  for (const [, file] of process.execArgv.join('\n').matchAll(/^--env-file(?:-if-exists)?[=\n](.+)/gm))
    add(file);
  watch(process, 'loadEnvFile', /./);
  watch(fs, 'readFileSync', /\.env(?:[._-][\w.-]+)?(?<!\.[cm]?[jt]s|\.json)$/);
}

/**
 * Makes `os.cpus()` report one processor, because older test runners start a worker for each. The sandbox
 * already does so for `availableParallelism`.
 */
function showOneProcessor(load: NodeJS.Require): void {
  const os = load('node:os') as typeof Os;
  const { cpus } = os;
  Reflect.set(os, 'cpus', () => cpus().slice(0, 1));
}

/**
 * Makes the event loop look idle. Reports block it, and a service that sheds load would then respond with
 * status 503.
 */
function hideEventLoopDelay(load: NodeJS.Require): void {
  const hooks = load('node:perf_hooks') as typeof PerfHooks;
  Reflect.set(hooks.performance, 'eventLoopUtilization', () => ({ idle: 1, active: 0, utilization: 0 }));
  Reflect.set(hooks, 'monitorEventLoopDelay', () => {
    const histogram = hooks.createHistogram();
    histogram.record(1);
    return Object.assign(histogram, { enable: () => true, disable: () => true, reset() {} });
  });
}

/**
 * Returns the CommonJS module that each Node process of the tests loads first. It writes its reports into
 * `folder`.
 */
export function preloadCode(folder: string, usesHono: boolean): string {
  const hooks = `export async function load(url, context, next) {
    const loaded = await next(url, context);
    if (!url.includes('hono-base') || !loaded.source) return loaded;
    return { ...loaded, source: (${patchHono.toString()})(url, Buffer.from(loaded.source).toString()) };
  }`;
  return [
    `const begin = (${reporter.toString()})(require, ${JSON.stringify(folder)});`,
    `(${hookResponses.toString()})(require, begin);`,
    `(${listEnvFiles.toString()})(require, ${JSON.stringify(`${folder}/${LOADED_ENV_FILES}`)});`,
    `(${showOneProcessor.toString()})(require);`,
    `(${hideEventLoopDelay.toString()})(require);`,
    usesHono
      ? `(${hookHono.toString()})(require, begin, ${patchHono.toString()}, ${JSON.stringify(hooks)});`
      : '',
  ].join('\n');
}
