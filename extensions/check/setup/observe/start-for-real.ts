import { realpathSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { inheritedEnv, runInSandbox } from '../../../programs/api/sandbox.ts';
import type { HasTestServer } from '../../../programs/api/sandbox.ts';
import type { Variables } from '../../project/env-file.ts';
import { UNATTENDED, inTestSandbox } from '../../record/test-sandbox.ts';
import { lastLines } from '../../record/command-output.ts';
import type { Build } from '../../record/stale-build.ts';
import { observedStartOf } from './observed-start.ts';
import type { ObservedStart } from './observed-start.ts';

/** The command may build the project first. */
const TIMEOUT_MS = 180_000;
/** A watcher such as nodemon stays alive after its service has crashed. */
const IDLE_MS = 10_000;
const POLL_MS = 100;
/** A service may open a port for metrics shortly before its own. */
const GRACE_MS = 500;

/** A start, with what its command has built on the way. */
export interface BuiltStart extends ObservedStart {
  readonly build: Build;
}

/** Why a command did not start a service, with the end of its output. */
export interface FailedStart {
  readonly problem: string;
  readonly output: readonly string[];
}

/**
 * Runs a start command in a throwaway view until one of its processes listens, and then ends it. It runs in the sandbox
 * of the tests, so it reaches only temporary servers. `port` is the port on which the service is expected.
 */
export function startForReal(
  command: string,
  databases: ReadonlyMap<string, HasTestServer>,
  project: { readonly directory: string; readonly variables: Variables; readonly port: number },
): Promise<BuiltStart | FailedStart> {
  const { directory, variables, port } = project;
  return inTestSandbox<BuiltStart | FailedStart>(
    databases,
    { ...project, observesStart: true },
    async ({ sandbox, env, collector }) => {
      const { listeners } = collector;
      const stop = new AbortController();
      const given = { ...inheritedEnv(), ...UNATTENDED, ...variables } as Variables;
      const running = runInSandbox({ kind: 'command', command, cwd: directory, env: {} }, sandbox, {
        // On a disposable machine, a script that reaches PM2 after all must not get the user's own daemon.
        env: { ...given, ...env, PM2_HOME: join(sandbox.folder, 'tmp/pm2') },
        timeoutMs: TIMEOUT_MS,
        maxIdleMs: () => IDLE_MS,
        signal: stop.signal,
      });
      let hasEnded = false;
      while (!hasEnded && listeners.length === 0)
        hasEnded = (await Promise.race([running, sleep(POLL_MS)])) !== undefined;
      if (!hasEnded && listeners.every((each) => each.port !== port)) await sleep(GRACE_MS);
      stop.abort();
      const { failure, output, wasIdle } = await running;
      const listener = listeners.find((each) => each.port === port) ?? listeners[0];
      if (listener !== undefined)
        return {
          ...observedStartOf(listener, realpathSync(directory), given),
          build: { command, modules: sandbox.view.rebuiltModules() },
        };
      const cause = wasIdle ? 'it waits for something' : (failure ?? 'exit code 0');
      return { problem: `'${command}' listens on no port (${cause})`, output: lastLines(output) };
    },
  );
}
