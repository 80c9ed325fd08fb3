// Resolvers that query a DNS server in the same program.
import { createSocket } from 'node:dgram';
import { Resolver } from 'node:dns/promises';
import { once } from 'node:events';

const words = (...values) => values.flatMap((value) => [value >> 8, value & 255]);
const text = (label) => [label.length, ...Buffer.from(label)];
/** A compression pointer to the queried name, by its offset in the message. */
const ASKED = [0xc0, 12];
const RECORDS = {
  1: [10, 1, 2, 3],
  16: [...text('one'), ...text('two')],
  28: words(0xfd00, 0, 0, 0, 0, 0, 0, 7),
  33: [...words(1, 5, 8080), ...text('first'), ...ASKED],
};

const server = createSocket('udp4').on('message', (message, { address, port }) => {
  if (message.includes('silent')) return;
  const end = message.indexOf(0, 12) + 5;
  const type = message.readUInt16BE(end - 4);
  const isKnown = message.includes('orders');
  const content = isKnown ? RECORDS[type] : undefined;
  const head = words(message.readUInt16BE(0), isKnown ? 0x8180 : 0x8183, 1, content ? 1 : 0, 0, 0);
  const record = content ? [...ASKED, ...words(type, 1, 0, 30, content.length), ...content] : [];
  server.send(Buffer.from([...head, ...message.subarray(12, end), ...record]), port, address);
});
await once(server.bind(0, '127.0.0.1'), 'listening');

const resolver = new Resolver();
resolver.setServers([`127.0.0.1:${server.address().port}`]);
const show = async (answer) => console.log(await answer.catch(({ code, syscall }) => `${syscall} ${code}`));
await show(resolver.resolve4('orders.test', { ttl: true }));
await show(resolver.resolve6('orders.test'));
await show(resolver.resolveTxt('orders.test'));
await show(resolver.resolveSrv('orders.test').then(([{ name, port, weight }]) => [name, port, weight]));
await show(resolver.resolveMx('orders.test'));
await show(resolver.resolve4('unknown.test'));
server.once('message', () => resolver.cancel());
await show(resolver.resolve4('silent.test'));

const impatient = new Resolver({ timeout: 10, tries: 1 });
impatient.setServers(resolver.getServers());
await show(impatient.resolve4('silent.test'));
server.close();
