import { deepEqual, equal } from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import grpc from '@grpc/grpc-js';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

/** Over plain and secure connections, with streams, deadlines and cancellation. */
const method = (name, requestStream, responseStream) => ({
  path: `/Numbers/${name}`,
  requestStream,
  responseStream,
  requestSerialize: Buffer.from,
  requestDeserialize: String,
  responseSerialize: Buffer.from,
  responseDeserialize: String,
});
const service = {
  double: method('Double', false, false),
  count: method('Count', false, true),
  sum: method('Sum', true, false),
  echo: method('Echo', true, true),
};
const pem = (name) => readFileSync(`certificates/${name}.pem`);

const implementation = {
  double({ request }, done) {
    if (request === 'never') return;
    if (Number.isNaN(Number(request))) done({ code: grpc.status.INVALID_ARGUMENT, details: request });
    else done(null, String(2 * request));
  },
  count(call) {
    for (let number = 1; number <= call.request; number += 1) call.write(String(number));
    if (call.request !== '1') call.end();
  },
  sum(call, done) {
    let sum = 0;
    call.on('data', (number) => (sum += Number(number)));
    call.on('end', () => done(null, String(sum)));
  },
  echo(call) {
    call.on('data', (word) => call.write(word));
    call.on('end', () => call.end());
  },
};

function answerOf(call) {
  return new Promise((resolve) => call((error, answer) => resolve(error?.code ?? answer)));
}

async function callOver(client) {
  equal(await answerOf((done) => client.double('21', done)), '42');
  equal(await answerOf((done) => client.double('x', done)), grpc.status.INVALID_ARGUMENT);
  const deadline = Date.now() + 500;
  equal(await answerOf((done) => client.double('never', { deadline }, done)), grpc.status.DEADLINE_EXCEEDED);
  const numbers = [];
  for await (const number of client.count('3')) numbers.push(number);
  deepEqual(numbers, ['1', '2', '3']);
  const counting = client.count('1');
  counting.on('data', () => counting.cancel());
  const { code } = await new Promise((resolve) => counting.on('error', resolve));
  equal(code, grpc.status.CANCELLED);
  const sum = answerOf((done) => {
    const call = client.sum(done);
    for (let number = 1; number <= 100; number += 1) call.write(String(number));
    call.end();
  });
  equal(await sum, '5050');
  const echo = client.echo();
  const long = 'x'.repeat(100_000);
  echo.write(long);
  echo.end('end');
  const words = [];
  for await (const word of echo) words.push(word);
  deepEqual(words, [long, 'end']);
  client.close();
}

await exchange({
  serve() {
    const server = new grpc.Server();
    server.addService(service, implementation);
    const pair = { private_key: pem('server'), cert_chain: pem('server') };
    server.bindAsync('0.0.0.0:80', grpc.ServerCredentials.createInsecure(), () => {});
    server.bindAsync('0.0.0.0:443', grpc.ServerCredentials.createSsl(null, [pair]), () => {});
  },
  async runClient() {
    const Client = grpc.makeGenericClientConstructor(service, 'Numbers');
    await Promise.all([
      callOver(new Client('server:80', grpc.credentials.createInsecure())),
      callOver(new Client('server:443', grpc.credentials.createSsl(pem('authority')))),
    ]);
  },
});
