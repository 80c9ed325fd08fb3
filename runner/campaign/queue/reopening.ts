import type { Queue, Worker } from 'bullmq';

/**
 * Returns a queue or a worker that is replaced whenever its first connection fails. BullMQ remembers that failure, and
 * rejects every later request with it. `shouldRetry` gets the error, waits for the next attempt, and says whether that
 * is still wanted.
 */
export function reopening<T extends Queue | Worker>(
  create: () => T,
  shouldRetry: (error: Error) => Promise<boolean>,
): T {
  const open = (): T => {
    const end = create();
    end.waitUntilReady().catch(async (error: unknown) => {
      // A worker would repeat its failed request without a pause, so that no timer could fire any more.
      end.close(true).catch(() => undefined);
      if (await shouldRetry(error as Error)) current = open();
    });
    return end;
  };
  let current = open();
  return new Proxy(current, {
    get(_first, name) {
      const member: unknown = Reflect.get(current, name);
      return typeof member === 'function' ? (member.bind(current) as unknown) : member;
    },
  });
}
