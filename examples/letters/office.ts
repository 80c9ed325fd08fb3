import { createServer } from 'node:http';
import { Queue } from 'bullmq';

/** A post office: a letter has a number as soon as it is accepted, and is delivered later. */

const connection = { host: 'redis', maxRetriesPerRequest: 1, socketTimeout: 3000 };
const queue = new Queue('letters', { connection });
queue.on('error', () => {});

createServer((_request, response) => {
  queue.add('letter', {}).then(
    ({ id }) => response.writeHead(201).end(JSON.stringify({ letter: Number(id) })),
    () => response.writeHead(503).end(),
  );
}).listen(8080);
