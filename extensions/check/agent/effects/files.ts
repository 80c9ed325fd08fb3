import fs from 'node:fs';
import { Server } from 'node:net';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import v8 from 'node:v8';
import type { Agent } from '../agent.ts';
import { patch } from '../patch.ts';
import type { AnyFunction } from '../patch.ts';
import { block } from './block.ts';
import { FileLayer } from './file-layer.ts';
import { FILE_OPERATIONS, list, openWithOptions, write } from './file-operations.ts';
import type { Diversion, FileOperation } from './file-operations.ts';

const { ftruncateSync, openSync } = fs;

/** Writing to these changes no file. The last ones are the output of the tests. */
const NO_FILE = /^\/dev\/(?:null|zero|u?random|tty|std(?:out|err)|fd\/[12])$/;
const PATH = /^(?=.*\/)[^\0\n]{1,1000}$/;
const STANDARD_ERROR = 2;

/**
 * Diverts the file operations of experiments to a {@link FileLayer}. It intercepts the binding beneath `node:fs`, which
 * the synchronous, callback, promise and stream forms all share, and changes only the paths in its arguments.
 */
export class Files {
  private readonly agent: Agent;
  /** The descriptors that experiments have opened in the layer. */
  private readonly inLayer = new Set<unknown>();
  /** The descriptor of a file that takes the writes to descriptors from before the experiments, such as that of a log. */
  private sink: number | null = null;
  /** Whether the layer itself is using the binding. */
  private isInside = false;
  /** Whether a function of `node:fs` is running with a diverted path. */
  private hasDivertedPath = false;

  constructor(agent: Agent) {
    this.agent = agent;
  }

  install(): void {
    const binding = (Reflect.get(process, 'binding') as (name: string) => Record<string, unknown>)('fs');
    for (const [name, value] of Object.entries(binding))
      if (typeof value === 'function' && /^[a-z]/.test(name))
        patch(binding, name, (_self, args, call) => this.operate(name, args, call));
    this.divertJobs(binding);
    // These have a binding of their own.
    for (const [owner, name] of [
      [fs, 'opendir'],
      [fs, 'opendirSync'],
      [fs.promises, 'opendir'],
    ] as const)
      patch(owner, name, (_self, [path, ...rest], call) => this.openDirectory(path, rest, call));
    patch(Server.prototype, 'listen', (_self, args, listen) => {
      const path: unknown = Reflect.get(Object(args[0]) as object, 'path') ?? args[0];
      if (typeof path === 'string' && Number.isNaN(Number(path)) && this.isDiverting)
        throw block(this.agent, `a server at ${path}`);
      return listen(...args);
    });
    for (const [owner, name] of [
      [v8, 'writeHeapSnapshot'],
      [process.report, 'writeReport'],
    ] as const)
      patch(owner, name, (_self, args, call) => {
        if (this.isDiverting) throw block(this.agent, `the call of ${name}`);
        return call(...args);
      });
  }

  /** Returns the layer's copy of a file for native code, if a text is the path of a file in an existing folder. */
  divertIfPath(text: string): unknown {
    if (!PATH.test(text)) return text;
    const ifFile: Diversion = (layer, path, args) => {
      const resolved = layer.resolve(path, true);
      const isFile =
        dirname(resolved) !== '/' &&
        layer.entry(dirname(resolved))?.isDirectory() === true &&
        layer.entry(resolved)?.isDirectory() !== true;
      return isFile ? write(layer, path, args) : path;
    };
    return this.divert(this.layer, text, ifFile, []);
  }

  private get isDiverting(): boolean {
    return !this.isInside && this.agent.isolation.divertsEffects;
  }

  private get layer(): FileLayer {
    const { settings, isolation } = this.agent;
    return new FileLayer(join(settings.layerFolder, isolation.layer));
  }

  /**
   * Node 26 has classes that do a whole job in one step. `node:fs` has taken two of them from the binding before the
   * agent starts, so the functions that use those are diverted instead. Any other job is blocked.
   */
  private divertJobs(binding: Record<string, unknown>): void {
    const diverted = new WeakSet<object>();
    for (const [name, Job] of Object.entries(binding)) {
      if (typeof Job !== 'function' || !name.endsWith('Job')) continue;
      patch<object>(Job.prototype as object, 'run', (job, args, run) => {
        if (this.isDiverting && !diverted.has(job) && !this.hasDivertedPath && name !== 'ReadFileJob')
          throw block(this.agent, `the file operation ${name}`);
        return run(...args);
      });
      const construct = (_Job: unknown, args: unknown[]): object => {
        const job = this.operate(name, args, (...given) => Reflect.construct(Job, given)) as object;
        diverted.add(job);
        return job;
      };
      binding[name] = new Proxy(Job, { construct });
    }
    if (!('WriteFileJob' in binding)) return;
    for (const [name, flag] of Object.entries({ readFile: 'r', writeFile: 'w' }))
      patch(fs, name, (_self, args, call) => {
        if (!this.isDiverting) return call(...args);
        const location = this.divert(this.layer, pathOf(args[0]), openWithOptions(flag), args);
        this.hasDivertedPath = true;
        try {
          return call(location, ...args.slice(1));
        } finally {
          this.hasDivertedPath = false;
        }
      });
  }

  private operate(name: string, args: readonly unknown[], call: AnyFunction): unknown {
    const operation = FILE_OPERATIONS[name];
    if (this.isInside) return call(...args);
    if (!this.isDiverting) {
      if (operation?.changesDescriptor === true || operation?.result !== undefined)
        this.agent.isolation.usedFile();
      if ((operation?.result === 'descriptor' || operation?.result === 'new file') && this.inLayer.size > 0)
        return withResult(args, call, (opened) => (this.inLayer.delete(descriptorOf(opened)), opened));
      return call(...args);
    }
    if (operation === undefined) throw block(this.agent, `the file operation ${name}`);
    const { layer } = this;
    const { hub, isolation, memory } = this.agent;
    const diverted = args.map((arg, at) =>
      at === 0 && typeof arg === 'number'
        ? this.descriptorFor(layer, arg, operation)
        : this.divert(layer, arg, operation.paths?.[at] ?? null, args),
    );
    const isChanged = diverted.some(
      (arg) => (arg === this.sink && arg !== null) || (typeof arg === 'string' && layer.outside(arg) !== arg),
    );
    if (isChanged && !isolation.isActive && memory.timers.isInSuspectJob)
      void hub.call('withheld', 'file changes');
    if (operation.result === undefined) return call(...diverted);
    switch (operation.result) {
      case 'descriptor': {
        const isInLayer = String(diverted[0]).startsWith(this.agent.settings.layerFolder);
        return withResult(diverted, call, (opened) => {
          if (isInLayer || NO_FILE.test(String(diverted[0]))) this.inLayer.add(descriptorOf(opened));
          else this.inLayer.delete(descriptorOf(opened));
          return opened;
        });
      }
      case 'path':
      case 'new directory':
        return withResult(diverted, call, (location) => this.pathFor(layer, location, operation));
      case 'new file':
        return withResult(diverted, call, (file) => {
          this.inLayer.add(descriptorOf(file));
          return [this.pathFor(layer, (file as unknown[])[0], operation), descriptorOf(file)];
        });
    }
  }

  /** Returns the path that a result stands for, and takes a new entry into the layer. */
  private pathFor(layer: FileLayer, location: unknown, { result }: FileOperation): unknown {
    if (typeof location !== 'string' && !Buffer.isBuffer(location)) return location;
    const path = layer.outside(String(location));
    if (result !== 'path') this.inside(() => layer.mark(path));
    return Buffer.isBuffer(location) ? Buffer.from(path) : path;
  }

  private descriptorFor(layer: FileLayer, descriptor: number, { changesDescriptor }: FileOperation): number {
    if (changesDescriptor !== true || descriptor <= STANDARD_ERROR || this.inLayer.has(descriptor))
      return descriptor;
    return this.inside(() => {
      this.sink ??= openSync(join(layer.scratch(), 'sink'), 'a');
      ftruncateSync(this.sink);
      return this.sink;
    });
  }

  /** A path that cannot be diverted is replaced by one at which the operation fails in its usual way. */
  private divert(
    layer: FileLayer,
    given: unknown,
    diversion: Diversion | null,
    args: readonly unknown[],
  ): unknown {
    if (diversion === null || (typeof given !== 'string' && !ArrayBuffer.isView(given))) return given;
    const path = typeof given === 'string' ? given : Buffer.from(given as Uint8Array).toString();
    if (path === '' || NO_FILE.test(path) || path === this.agent.settings.refusalFile) return given;
    try {
      const location = this.inside(() => diversion(layer, path, args));
      return location === path && typeof given === 'string' ? given : location;
    } catch (error) {
      if (error instanceof RangeError) block(this.agent, `a change of ${path} (${error.message})`);
      return layer.nowhere;
    }
  }

  private openDirectory(given: unknown, rest: readonly unknown[], call: AnyFunction): unknown {
    if (!this.isDiverting) return call(given, ...rest);
    return call(this.divert(this.layer, pathOf(given), list, []), ...rest);
  }

  private inside<T>(work: () => T): T {
    const wasInside = this.isInside;
    this.isInside = true;
    try {
      return work();
    } finally {
      this.isInside = wasInside;
    }
  }
}

/** Node accepts any object that looks like a URL. */
const pathOf = (given: unknown): unknown =>
  typeof Reflect.get(Object(given) as object, 'href') === 'string' ? fileURLToPath(given as URL) : given;

const descriptorOf = (opened: unknown): unknown =>
  typeof opened === 'number'
    ? opened
    : Array.isArray(opened)
      ? opened[1]
      : Reflect.get(Object(opened) as object, 'fd');

/** Calls a function of the binding, and maps its result, whether that is returned, promised or passed to a callback. */
function withResult(args: readonly unknown[], call: AnyFunction, map: (result: unknown) => unknown): unknown {
  const request = args.find((arg) => typeof Reflect.get(Object(arg) as object, 'oncomplete') === 'function');
  if (request !== undefined) {
    patch(request as object, 'oncomplete', (_self, [error, ...results], complete) =>
      error === null && results.length > 0 ? complete(error, map(results[0])) : complete(error, ...results),
    );
    return call(...args);
  }
  const result = call(...args);
  return result instanceof Promise ? result.then(map) : map(result);
}
