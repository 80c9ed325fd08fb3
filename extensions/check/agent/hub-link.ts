import { writeFileSync } from 'node:fs';
import { Socket } from 'node:net';
import { isMainThread, threadId } from 'node:worker_threads';
import { Channel } from './messages/channel.ts';
import type { Functions } from './messages/channel.ts';
import { encodeFrame } from './messages/frames.ts';
import type { AgentSettings, Greeting, Identity } from './messages/messages.ts';

/** The environment variable that tells a child process which worker of the test runner it descends from. */
export const WORKER_VARIABLE = 'LOCKSTEP_IN_PLACE_WORKER';

const WORKER_SCRIPT = /jest-worker.build|tinypool.dist.entry|vitest.dist.workers|mocha.lib.nodejs.worker/;

/**
 * Returns the identity of this process or thread. A worker also stores its id in the environment, for its descendants.
 */
export function identify(): Identity {
  const { env, argv, pid } = process;
  const agent = `${pid}.${threadId}`;
  const isWorker =
    WORKER_SCRIPT.test(argv[1] ?? '') ||
    env['NODE_TEST_CONTEXT'] !== undefined ||
    (!isMainThread && env['VITEST'] !== undefined);
  if (isWorker) env[WORKER_VARIABLE] ??= agent;
  return { agent, worker: env[WORKER_VARIABLE] ?? null };
}

/** Opens the control connection. It must be called before sockets are patched. */
export function connectToHub<Api extends Functions<Api>>(
  port: number,
  api: object,
  greeting?: Greeting,
): Channel<Api> {
  const socket = new Socket({ noDelay: true });
  const channel = new Channel<Api>(socket, api);
  const kill = process.kill.bind(process);
  socket.connect({ host: '127.0.0.1', port }).unref();
  if (greeting !== undefined) socket.write(encodeFrame(greeting));
  channel.listen();
  socket.on('error', () => undefined);
  // Without Lockstep, there are no databases, and nothing would end the isolation of copies that are in progress.
  socket.on('close', () => kill(process.pid, 'SIGKILL'));
  return channel;
}

/** Stops the whole run, also if this process ends at once. Returns an error for the caller to raise. */
export function refuse({ refusalFile }: AgentSettings, reason: string, ...notes: readonly string[]): Error {
  writeFileSync(refusalFile, [reason, ...notes].join('\n'));
  return new Error(`Lockstep has stopped the tests: ${reason}`);
}
