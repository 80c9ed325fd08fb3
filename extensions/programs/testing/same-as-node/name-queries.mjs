// The errors of `node:dns` for invalid arguments, and its results for the local machine.
import dns from 'node:dns';
import { once } from 'node:events';
import { promisify } from 'node:util';
import { printOutcomes } from './outcomes.lib.mjs';

const done = () => {};
const resolver = new dns.Resolver({ timeout: 100, tries: 1 });
printOutcomes({
  'lookup without a function': () => dns.lookup('localhost'),
  'lookup of a number': () => dns.lookup(80, done),
  'lookup, text as options': () => dns.lookup('localhost', 'four', done),
  'lookup, odd family': () => dns.lookup('localhost', { family: 'six' }, done),
  'lookup, odd hints': () => dns.lookup('localhost', { hints: 7 }, done),
  'lookup, text for all': () => dns.lookup('localhost', { all: 'yes' }, done),
  'lookupService without port': () => dns.lookupService('127.0.0.1', done),
  'lookupService of a name': () => dns.lookupService('localhost', 80, done),
  'lookupService, odd port': () => dns.lookupService('127.0.0.1', 65_536, done),
  'lookupService without a function': () => dns.lookupService('127.0.0.1', 80, 'done'),
  'promised, odd port': () => dns.promises.lookupService('127.0.0.1', 'http'),
  'reverse of a name': () => dns.reverse('localhost', done),
  'resolve, odd type': () => dns.resolve('localhost', 'B', done),
  'resolve, no type': () => dns.resolve('localhost', 4, done),
  'resolve4 of nothing': () => dns.resolve4(undefined, done),
  'resolveMx without a function': () => resolver.resolveMx('localhost'),
  'servers, text': () => dns.setServers('127.0.0.1'),
  'servers, a name': () => dns.setServers(['127.0.0.1', 'localhost']),
  'order of results': () => dns.setDefaultResultOrder('ipv5first'),
  'odd timeout': () => new dns.Resolver({ timeout: -5 }),
  'odd tries': () => new dns.promises.Resolver({ tries: 0 }),
});
dns.setServers(['127.0.0.1:5300', '[::1]:53', '127.0.0.2']);
resolver.setServers(['127.0.0.3']);
console.log(dns.getServers(), dns.promises.getServers().length, resolver.getServers());
dns.setDefaultResultOrder('ipv4first');
console.log(dns.getDefaultResultOrder(), dns.promises.getDefaultResultOrder?.());

console.log(await promisify(dns.lookup)('127.0.0.1', { all: true }));
console.log(await dns.promises.lookup('::1'), await dns.promises.lookup('localhost', 4));
const { hostname } = await dns.promises.lookupService('127.0.0.1', 9);
console.log(hostname);
const port = new EventTarget();
dns.lookup('127.0.0.1', 4, (error, address, family) => {
  console.log(error, address, family);
  port.dispatchEvent(new Event('found'));
});
await once(port, 'found');
