import { open, readFile } from 'node:fs/promises';
import { WebSocketServer } from 'ws';

/** A queue of jobs over WebSockets. Jobs are kept in a file, so that a crash loses none that was acknowledged. */

const FILE = 'jobs.log';
const { SYNCS_FIRST = 'no' } = process.env;

/** The queued jobs. */
export const jobs = (await readFile(FILE, 'utf8')).split('\n').filter((line) => line !== '');

const file = await open(FILE, 'a');

async function add(job: string, acknowledge: () => void): Promise<void> {
  // Start with a newline, because a crash may have left the last line incomplete.
  await file.write(`\n${job}\n`);
  jobs.push(job);
  if (SYNCS_FIRST !== 'yes') acknowledge();
  await file.datasync();
  if (SYNCS_FIRST === 'yes') acknowledge();
}

const server = new WebSocketServer({ port: 8080 });

server.on('connection', (socket) => {
  socket.on('error', () => socket.terminate());
  socket.on('message', (data: Buffer) => {
    const job = data.toString();
    // If the write fails, for example on a full disk, the client gets no acknowledgement.
    add(job, () => socket.send(job)).catch(() => socket.terminate());
  });
});
