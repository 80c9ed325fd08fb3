// Domains nest, own emitters, and annotate the errors that they handle.
import domain from 'node:domain';
import { EventEmitter } from 'node:events';
import { attributesOf, noop, printTable } from './tables.lib.mjs';

const [outer, inner, other] = ['outer', 'inner', 'other'].map((name) =>
  Object.assign(domain.create(), { name }).on('error', (error) =>
    console.log(
      name,
      'handles',
      error.code ?? String(error),
      error.domainThrown,
      error.domain?.name,
      Object.keys(error).sort(),
      attributesOf(error, 'domain'),
    ),
  ),
);
const active = () => process.domain?.name;
for (const [each, method] of [
  [outer, 'enter'],
  [inner, 'enter'],
  [other, 'exit'],
  [inner, 'exit'],
  [inner, 'enter'],
  [outer, 'exit'],
])
  console.log(each[method](), active(), domain.active?.name);

const emitters = [0, 1].map((id) =>
  Object.assign(new EventEmitter(), { id }).on('event', () => console.log('in', active())),
);
for (const [each, method, id] of [
  [outer, 'add', 0],
  [outer, 'add', 1],
  [outer, 'add', 0],
  [inner, 'add', 0],
  [inner, 'remove', 1],
]) {
  each[method](emitters[id]);
  console.log(
    emitters[id].emit('event'),
    [outer, inner].map(({ members }) => members.map((member) => member.id)),
  );
}
const [member] = emitters;
console.log(attributesOf(member, 'domain'), Object.keys(member).includes('emit'));
for (const error of [new Error('emitted'), undefined, 7]) console.log(member.emit('error', error));
console.log(
  member.on('error', noop).emit('error', new Error('handled by the emitter')),
  member.emit('event'),
);
console.log(outer.run(() => [new EventEmitter().domain?.name, domain.create().domain?.name]));
console.log(attributesOf(outer.bind(noop), 'domain'), Object.keys(domain).includes('active'));
const intercepted = outer.intercept((...given) => [given, active()]);
for (const error of [null, 'text', new Error('passed')]) console.log(intercepted(error, 1));

process.on('uncaughtException', (error) => console.log('uncaught', String(error)));
await printTable(
  'thrown',
  async (where) => {
    const fail = () => {
      throw where === 'primitive' ? 7 : new Error(where);
    };
    setImmediate(
      {
        nested: outer.bind(inner.bind(fail)),
        unhandled: domain.create().bind(fail),
        primitive: inner.bind(fail),
        outside: fail,
      }[where],
    );
    await new Promise(setImmediate);
  },
  ['nested', 'unhandled', 'outside', 'primitive'],
);
