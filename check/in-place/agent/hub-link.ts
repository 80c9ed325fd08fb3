import { writeFileSync } from 'node:fs';
import { Socket } from 'node:net';
import { isMainThread, threadId } from 'node:worker_threads';
import { Channel } from '../messages/channel.ts';
import { FrameReader, encodeFrame } from '../messages/frames.ts';
import type { AgentApi, AgentSettings, HubApi, Identity } from '../messages/messages.ts';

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
export function connectToHub(settings: AgentSettings, identity: Identity, api: AgentApi): Channel<HubApi> {
  const socket = new Socket();
  const channel = new Channel<HubApi>(socket, api);
  const frames = new FrameReader();
  const kill = process.kill.bind(process);
  socket.connect({ host: '127.0.0.1', port: settings.hubPort, noDelay: true }).unref();
  socket.write(encodeFrame({ purpose: 'control', token: settings.token, ...identity }));
  socket.on('data', (data) => {
    for (const { header } of frames.take(data)) void channel.receive(header);
  });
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
