import { setTimeout as wait } from 'node:timers/promises';

/** The client's result, which the test reads. */
export const outcome = { done: false };

/**
 * Tests a library with a server and a client, which are the same program with different arguments.
 *
 * @param {{ serve: () => unknown, runClient: () => unknown }} roles `runClient` throws if a response is wrong
 */
export async function exchange({ serve, runClient }) {
  if (process.argv[2] === 'server') {
    await serve();
    return;
  }
  await wait(3000); // The server listens by then, or has failed.
  await runClient();
  outcome.done = true;
}
