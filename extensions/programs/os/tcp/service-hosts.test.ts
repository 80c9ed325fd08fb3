import { expect, it } from 'vitest';
import { Hosts } from './service-hosts.ts';

it('matches whole names in any case, and adds their ports to the default ones', () => {
  const hosts = new Hosts(['api.test:1', '*.files.test:65535', 'minio']);
  const known = ['api.test', 'API.test.', 'a.b.files.test', 'minio'];
  expect(
    [...known, 'api-test', 'xapi.test', 'api.tests', 'files.test'].filter((name) => hosts.has(name)),
  ).toEqual(known);
  expect([...hosts.ports]).toEqual([80, 443, 1, 65_535]);
});

it.each(['a:0', 'a:65536', 'a/b', '/a', ''])('rejects the host %j', (host) => {
  expect(() => new Hosts([host])).toThrow(`not '${host}'`);
});
