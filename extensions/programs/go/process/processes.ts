import type { SimulatedHost } from '../../os/machines/host.ts';
import { program } from '../../runtime/current.ts';
import type { GoBuild } from '../compile/build.ts';
import { GoProcess } from './go-process.ts';
import type { ProcessOptions } from './go-process.ts';
import { InstancePool } from './instances.ts';

/** For each machine, the function that frees the instance of its latest Go process. */
const releases = new WeakMap<SimulatedHost, () => void>();

/** Compiles a build once, and returns the function that creates a process of it for the current program. */
export function processesOf(build: GoBuild): (options?: ProcessOptions) => GoProcess {
  const pool = new InstancePool(build.wasm);
  return (options) => {
    const running = program();
    const { host } = running.kernel;
    // A process keeps its instance until the run ends, or its machine starts the next one.
    releases.get(host)?.();
    const instance = pool.take();
    const process = new GoProcess(running, build, instance, options);
    const release = (): void => {
      running.release = null;
      releases.delete(host);
      pool.release(instance, process.release());
    };
    running.release = release;
    releases.set(host, release);
    running.hasLoaded = true;
    return process;
  };
}
