import { createServer } from 'node:http';
import { Duplex } from 'node:stream';
import { answer } from './programs/lock.ts';

/** So many requests are measured together, after as many that are not. */
const REQUESTS = 40_000;

/** What `fetch` sends. */
const SENT = ['acquire', 'release'].map((path) =>
  Buffer.from(
    `POST /${path} HTTP/1.1\r\nhost: server:8080\r\nconnection: keep-alive\r\naccept: */*\r\nuser-agent: node\r\n` +
      'accept-encoding: gzip, deflate\r\ncontent-type: text/plain;charset=UTF-8\r\ncontent-length: 3\r\n\r\nann',
  ),
);

/**
 * The floor for simulated programs: the microseconds of CPU time in which Node's http server answers a request to the lock service, on
 * one stream in memory, without a client, a network or faults.
 */
export async function floorMicros(cpuMs: () => number): Promise<number> {
  await answered(REQUESTS);
  const start = cpuMs();
  await answered(REQUESTS);
  return ((cpuMs() - start) * 1000) / REQUESTS;
}

function answered(requests: number): Promise<void> {
  return new Promise((resolve) => {
    let left = requests;
    const stream = new Duplex({
      read: () => undefined,
      decodeStrings: false,
      write: (_chunk, _encoding, done) => done(),
      writev: (_chunks, done) => done(),
    });
    const ask = (): void => {
      left -= 1;
      if (left >= 0) stream.push(SENT[left % 2]);
      else {
        stream.destroy();
        resolve();
      }
    };
    const server = createServer((request, response) => {
      answer(request, response);
      response.on('close', ask);
    });
    server.emit('connection', stream);
    ask();
  });
}
