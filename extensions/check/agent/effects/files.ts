import fs from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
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
  /** The descriptors that experiments have opened in their layer. They may change only those. */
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

  /** Whether the running code must not change the tests' files. */
  get isDiverting(): boolean {
    return !this.isInside && this.agent.isolation.divertsEffects;
  }

  private get layer(): FileLayer {
    const { settings, isolation } = this.agent;
    return new FileLayer(join(settings.layerFolder, isolation.layer));
  }

  /**
   * Node has classes that do a whole job in one step. `node:fs` has taken two of them from the binding before the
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
      if (operation?.changesDescriptor === true || operation?.result === 'descriptor')
        this.agent.isolation.usedFile();
      if ((operation?.result === 'descriptor' || operation?.result === 'new file') && this.inLayer.size > 0)
        return withResult(args, call, (opened) => (this.inLayer.delete(descriptorOf(opened)), opened));
      return call(...args);
    }
    if (operation === undefined) throw block(this.agent, `the file operation ${name}`);
    const { layer } = this;
    const diverted = args.map((arg, at) =>
      at === 0 && typeof arg === 'number'
        ? this.descriptorFor(layer, arg, operation)
        : this.divert(layer, arg, operation.paths?.[at] ?? null, args),
    );
    if (operation.result === undefined) return call(...diverted);
    switch (operation.result) {
      case 'descriptor': {
        const location = String(diverted[0]);
        const isOwn = layer.contains(location) || this.isExempt(location);
        return withResult(diverted, call, (opened) => {
          if (isOwn) this.inLayer.add(descriptorOf(opened));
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

  /** Whether a path is no file, or one through which the agent reports. */
  private isExempt(path: string): boolean {
    const { refusalFile, connectionFile, serverFolder } = this.agent.settings;
    return (
      NO_FILE.test(path) || [refusalFile, connectionFile].includes(path) || dirname(path) === serverFolder
    );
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
    if (path === '' || this.isExempt(path)) return given;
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
