import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import net from 'node:net';
import { resultOf } from './outcomes.lib.mjs';

export const host = '127.0.0.1';

/** Starts a server on a free port, and returns the options that connect to it. */
export async function listen(server) {
  await once(server.listen(0, host), 'listening');
  return { host, port: server.address().port };
}

/** Resolves to the first argument of the next such event. Unlike `once`, it does not reject at an error. */
export const next = (emitter, name) => new Promise((resolve) => emitter.once(name, resolve));

/** Returns both ends of a new connection, which ignore their errors. */
export async function socketPair(clientOptions, serverOptions) {
  const server = net.createServer(serverOptions);
  const client = net.connect({ ...(await listen(server)), ...clientOptions });
  const [peer] = await Promise.all([next(server, 'connection'), next(client, 'connect')]);
  server.close();
  return [client, peer].map((socket) => socket.on('error', () => {}));
}

/** Returns a list to which the named events are added, with their error codes and primitive arguments. */
export function eventsOf(emitter, names) {
  const events = [];
  const format = (value) =>
    typeof value === 'object' ? (value?.code ?? value?.message ?? []) : (value ?? []);
  for (const name of names.split(' '))
    emitter.on(name, (...values) => events.push([name, ...values.flatMap(format)].join(' ')));
  return events;
}

/** Formats the named properties of an object. */
export const fieldsOf = (object, names) => names.replace(/\w+/g, (name) => `${name}=${object[name]}`);

/** Prints the result of `call` for each value in turn. */
export async function printEach(title, values, call) {
  for (const [at, value] of values.entries()) console.log(title, at, await resultOf(() => call(value)));
}

/** Returns the options `key` and `cert` for a test certificate: `server` has an EC key, and `rsa` an RSA key. */
export function identity(name) {
  const pem = readFileSync(new URL(`certificates/${name}.pem`, import.meta.url));
  return { key: pem, cert: pem };
}
