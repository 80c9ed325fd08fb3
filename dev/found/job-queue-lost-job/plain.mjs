// A worker is killed right after it has claimed a job. The reaper never gives that job to another.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

const script = fileURLToPath(import.meta.url);
const [role, folder = fs.mkdtempSync(join(tmpdir(), 'found-'))] = process.argv.slice(2);
if (role === undefined) process.on('exit', () => fs.rmSync(folder, { recursive: true }));

if (role === 'killed') {
  const { rename } = fs.promises;
  fs.promises.rename = async (from, to) => {
    await rename(from, to);
    if (to.includes('processing')) process.kill(process.pid, 'SIGKILL');
  };
  syncBuiltinESMExports();
}
const { FileStorage, Queue, Reaper } = await import('@platformatic/job-queue');
const storage = new FileStorage({ basePath: folder });
const queue = new Queue({ storage, visibilityTimeout: 500, blockTimeout: 1 });
const done = [];
const work = async ({ id }) => done.push(id);

if (role === 'killed') {
  queue.execute(work);
  await queue.start();
} else {
  const producer = new Queue({ storage: new FileStorage({ basePath: folder }) });
  await producer.start();
  assert.equal((await producer.enqueue('first', 'work')).status, 'queued');
  await producer.stop();
  assert.equal(spawnSync(process.execPath, [script, 'killed', folder]).signal, 'SIGKILL');

  queue.execute(work);
  await queue.start();
  await new Reaper({ storage, visibilityTimeout: 500 }).start();
  await queue.enqueue('second', 'work');
  await setTimeout(3000);
  const { status } = await queue.enqueue('first', 'work');
  console.log(
    `done after six visibility timeouts: ${done.join(', ')}; 'first' again is refused as ${status}`,
  );
  assert.deepEqual([done, status], [['second'], 'duplicate']);
  process.exit();
}
