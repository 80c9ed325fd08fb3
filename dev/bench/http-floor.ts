import { createServer } from 'node:http';
import { Duplex } from 'node:stream';
import { handleRequest } from './programs/lock.ts';

/** The number of measured requests. The same number is sent first as a warm-up. */
const REQUESTS = 40_000;

/** The bytes that `fetch` sends for the two requests. */
const REQUEST_BYTES = ['acquire', 'release'].map((path) =>
  Buffer.from(
    `POST /${path} HTTP/1.1\r\nhost: server:8080\r\nconnection: keep-alive\r\naccept: */*\r\nuser-agent: node\r\n` +
      'accept-encoding: gzip, deflate\r\ncontent-type: text/plain;charset=UTF-8\r\ncontent-length: 3\r\n\r\nann',
  ),
);

/**
 * Returns the baseline for simulated programs: the CPU time, in microseconds, in which Node's HTTP server
 * handles one request to the lock service on an in-memory stream, without a client, network or faults.
 */
export async function floorMicros(cpuMs: () => number): Promise<number> {
  await serveRequests(REQUESTS);
  const start = cpuMs();
  await serveRequests(REQUESTS);
  return ((cpuMs() - start) * 1000) / REQUESTS;
}

function serveRequests(requests: number): Promise<void> {
  return new Promise((resolve) => {
    let left = requests;
    const stream = new Duplex({
      read: () => undefined,
      decodeStrings: false,
      write: (_chunk, _encoding, done) => done(),
      writev: (_chunks, done) => done(),
    });
    const sendNext = (): void => {
      left -= 1;
      if (left >= 0) stream.push(REQUEST_BYTES[left % 2]);
      else {
        stream.destroy();
        resolve();
      }
    };
    const server = createServer((request, response) => {
      handleRequest(request, response);
      response.on('close', sendNext);
    });
    server.emit('connection', stream);
    sendNext();
  });
}
