import { createServer } from 'node:http';
import { get } from 'node:https';
import '../machine/controller.ts';

/*
 * This program runs a controller whose health checks are also served without TLS, on port 1281, because a
 * real HAProxy cannot speak the simulated TLS.
 */
createServer(({ url: path }, response) => {
  get({ port: 1280, path, rejectUnauthorized: false, agent: false }, (health) => {
    health.pipe(response.writeHead(health.statusCode ?? 502));
  }).on('error', () => response.writeHead(502).end());
}).listen(1281);
