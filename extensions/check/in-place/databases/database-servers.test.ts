import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { CopyNames } from './copy-names.ts';
import { DatabaseServers } from './database-servers.ts';
import { ScramClient } from './postgres/scram.ts';

// Choosing a server opens no connection.
it('refuses a server on another machine, unless the user has named it', async () => {
  const target = { kind: 'postgres', address: { host: '192.0.2.1', port: 5432 } } as const;
  await expect(new DatabaseServers({ allowedHosts: [], isDisposable: false }, {}).at(target)).rejects.toThrow(
    '192.0.2.1:5432, which is not on this machine',
  );
  await expect(
    new DatabaseServers({ allowedHosts: ['192.0.2.1'], isDisposable: false }, {}).at(target),
  ).resolves.toBeDefined();
});

it('takes the addresses of this machine for one server', async () => {
  const servers = new DatabaseServers({ allowedHosts: [], isDisposable: false }, {});
  const addresses = [
    { host: '127.0.0.1', port: 5432 },
    { host: '::1', port: 5432 },
    { path: '/run/.s.PGSQL.5432' },
    { host: '::1', port: 5433 },
  ];
  const found = await Promise.all(addresses.map((address) => servers.at({ kind: 'postgres', address })));
  expect(new Set(found).size).toBe(2);
});

it('takes a copy for a leftover only if its process on this machine has ended', () => {
  const names = new CopyNames();
  const running = new CopyNames().next();
  const ended = running.replace(`_${process.pid}_`, `_${spawnSync(process.execPath, ['--version']).pid}_`);
  const elsewhere = ended.replace(/copy_\w{8}/, 'copy_00000000');
  expect(
    [running, ended, elsewhere, `${ended}_kept`, 'shop'].filter((name) => names.isLeftOver(name)),
  ).toEqual([ended]);
});

it('computes the proof of the example in RFC 7677', () => {
  const client = new ScramClient('user', 'pencil', 'rOprNGfwEbeRWgbNEkqO');
  expect(
    client.finalMessage(
      'r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096',
    ),
  ).toMatch(/,p=dHzbZapWIk4jUhN\+Ute9ytag9zjfMHgsqmmiz7AndVQ=$/);
});
