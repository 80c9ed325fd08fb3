// Resolvers that query a DNS server in the same program.
import { createSocket } from 'node:dgram';
import { Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import { fieldsOf } from './loopback.lib.mjs';
import { outcomeOf, resultOf } from './outcomes.lib.mjs';

const words = (...values) => values.flatMap((value) => [value >> 8, value & 255]);
const text = (label) => [label.length, ...Buffer.from(label)];
/** A compression pointer to the queried name, by its offset in the message. */
const ASKED = [0xc0, 12];
const RECORDS = {
  1: [10, 1, 2, 3],
  2: [...text('ns'), ...ASKED],
  6: [...ASKED, ...text('admin'), 0, ...words(0, 1, 0, 2, 0, 3, 0, 4, 1, 5)],
  12: [...text('back'), 0],
  257: [128, ...text('issue'), ...Buffer.from('ca.test')],
  16: [...text('one'), ...text('two')],
  28: words(0xfd00, 0, 0, 0, 0, 0, 0, 7),
  33: [...words(1, 5, 8080), ...text('first'), ...ASKED],
};

const server = createSocket('udp4').on('message', (message, { address, port }) => {
  if (message.includes('silent')) return;
  const end = message.indexOf(0, 12) + 5;
  const type = message.readUInt16BE(end - 4);
  const name = message.toString('latin1', 12, end);
  const code = Number(/code(\d)/.exec(name)?.[1] ?? (/orders|9.0.0.127.in-addr/.test(name) ? 0 : 3));
  const types = (type === 255 ? [1, 28, 2, 16, 33] : [type]).filter((each) => code === 0 && each in RECORDS);
  const head = words(message.readUInt16BE(0), 0x8180 + code, 1, types.length, 0, 0);
  const records = types.flatMap((each) => [
    ...ASKED,
    ...words(each, 1, 0, 30, RECORDS[each].length),
    ...RECORDS[each],
  ]);
  server.send(Buffer.from([...head, ...message.subarray(12, end), ...records]), port, address);
});
await once(server.bind(0, '127.0.0.1'), 'listening');

const resolver = new Resolver();
resolver.setServers([`127.0.0.1:${server.address().port}`]);
const show = async (answer) =>
  console.log(await answer.catch(({ code, syscall, message }) => `${syscall} ${code} ${message}`));
await show(resolver.resolve4('orders.test', { ttl: true }));
await show(resolver.resolve6('orders.test'));
await show(resolver.resolveTxt('orders.test'));
await show(resolver.resolveSrv('orders.test').then(([{ name, port, weight }]) => [name, port, weight]));
await show(resolver.resolveMx('orders.test'));
await show(resolver.resolve4('unknown.test'));
await show(resolver.resolveNs('orders.test.'));
await show(
  resolver
    .resolveSoa('orders.test')
    .then((record) => fieldsOf(record, 'nsname hostmaster serial refresh retry expire minttl')),
);
await show(resolver.resolveCaa('orders.test').then(([record]) => fieldsOf(record, 'critical issue')));
await show(
  resolver
    .resolveAny('orders.test')
    .then((all) => all.map((record) => fieldsOf(record, 'type address ttl value entries port'))),
);
await show(resolver.reverse('127.0.0.9'));
for (const code of [2, 4, 5]) await show(resolver.resolve4(`code${code}.test`));
for (const given of [['127.0.0.1'], ['::1', '127.0.0.1'], ['::1', '::1'], ['127.0.0.1', 'name']])
  console.log(await resultOf(() => new Resolver().setLocalAddress(...given)));
server.once('message', () => {
  console.log(outcomeOf(() => resolver.setServers([])));
  resolver.cancel();
});
await show(resolver.resolve4('silent.test'));

const impatient = new Resolver({ timeout: 10, tries: 1 });
impatient.setServers(resolver.getServers());
await show(impatient.resolve4('silent.test'));
server.close();
