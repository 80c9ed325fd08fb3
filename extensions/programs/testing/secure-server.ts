import { readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { TLSSocket } from 'node:tls';
import { WebSocketServer } from 'ws';

const pem = (name: string): Buffer => readFileSync(`certificates/${name}.pem`);
const name = process.env['CERTIFICATE'] ?? 'server';

const options = {
  key: pem(name),
  cert: pem(name),
  ca: pem('authority'),
  requestCert: true,
  rejectUnauthorized: false,
};

/** A server that responds with its current time and the name in the client's certificate. */
const server = createServer(options, (request, response) => {
  const socket = request.socket as TLSSocket;
  const { subject } = socket.getPeerCertificate() as { subject?: { CN: string } };
  const client = socket.authorized ? subject?.CN : 'nobody';
  response.end(JSON.stringify({ now: Date.now(), client, url: request.url }));
});

new WebSocketServer({ server }).on('connection', (socket) => {
  socket.on('message', (data) => socket.send((data as Buffer).toString()));
});

server.listen(443);
