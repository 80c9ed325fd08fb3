import { FileStorage, Queue, Reaper } from '@platformatic/job-queue';
import { done } from 'lockstep/assert';

const storage = new FileStorage({ basePath: 'queue' });
const queue = new Queue<string, string>({ storage, visibilityTimeout: 5000, maxRetries: 100 });
queue.execute(({ id }: { id: string }) => {
  done(id);
  return Promise.resolve('done');
});
await queue.start();
await new Reaper({ storage, visibilityTimeout: 5000 }).start();

export const enqueue = (job: string): Promise<unknown> => queue.enqueue(job, 'work');
