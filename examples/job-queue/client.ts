import { WebSocket } from 'ws';

/** The jobs that the queue has acknowledged. */
export const acknowledged: string[] = [];

const [, , name = ''] = process.argv;
let submitted = 0;

/** Submits a job over a new connection. Without a response, the job may or may not be in the queue. */
export function submit(): Promise<string> {
  submitted += 1;
  const job = `${name}-${submitted}`;
  const socket = new WebSocket('ws://server:8080');
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => socket.terminate(), 5000);
    socket.on('open', () => socket.send(job));
    socket.on('message', () => {
      acknowledged.push(job);
      resolve(job);
      socket.close();
    });
    socket.on('error', reject);
    socket.on('close', () => {
      clearTimeout(timer);
      reject(new Error('no answer'));
    });
  });
}
