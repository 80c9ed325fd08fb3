import { once } from 'node:events';
import { readFileSync, readdirSync, realpathSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { ON_LINUX } from '../../../dev/vitest/host.ts';
import { socketPath } from '../databases/shared/testing/local-socket.ts';
import { openTestView } from './testing/open-test-view.ts';
import { DISPOSABLE_MACHINE_VARIABLE, REAL_MACHINE } from './view.ts';

afterEach(() => void vi.unstubAllEnvs());

const greeting = (address: object): string =>
  `${process.execPath} -e 'net.connect(${JSON.stringify(address)}).on("error", (error) => console.log(error.code)).pipe(process.stdout)'`;

async function greeterAt(where: object) {
  const server = createServer((client) => client.end('hello')).listen(where);
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return server;
}

describe.runIf(ON_LINUX)('a throwaway view', () => {
  it('shows its commands the real files and their own changes, and changes only its shared folder', async () => {
    const { shell, directory, folder } = await openTestView({ 'uploads/a': 'real', env: 'real' });
    await shell(`rm -r uploads; mkdir uploads; echo new >uploads/b; echo more >>env; : >${folder}/result`);
    expect(await shell('cat env; ls uploads')).toBe('realmore\nb\n');
    expect(readdirSync(join(directory, 'uploads'))).toEqual(['a']);
    expect(readFileSync(join(directory, 'env'), 'utf8')).toBe('real');
    expect(readdirSync(folder)).toContain('result');
  });

  it('lets a command write to the usual temporary folders and devices', async () => {
    const { shell } = await openTestView();
    const line = 'for folder in /tmp /var/tmp /dev/shm; do mktemp -p $folder >/dev/null; done; echo done';
    expect(await shell(line)).toBe('done\n');
  });

  it('reaches no port, socket or process outside, apart from the sockets that it is given', async () => {
    const { port } = (await greeterAt({ host: '127.0.0.1', port: 0 })).address() as AddressInfo;
    const [closed, open] = [socketPath(), socketPath()];
    for (const path of [closed, open]) await greeterAt({ path });
    const { shell } = await openTestView({}, { sockets: [open] });
    const lines = [{ port }, { path: closed }, { path: open }].map(greeting);
    expect(await shell(lines.join(';'))).toBe('ECONNREFUSED\nECONNREFUSED\nhello');
    expect(await shell(`grep -ls '^PPid:.${process.ppid}$' /proc/${process.pid}/status`)).toBe('');
  });

  it('hands out sockets of its own network, without losing what a server says first', async () => {
    const { view } = await openTestView();
    const server = (await view.listen()).on('connection', (client) => client.end('hello'));
    onTestFinished(() => void server.close());
    const address = { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
    const sockets = await Promise.all(Array.from({ length: 20 }, () => view.connect(address)));
    expect(new Set(await Promise.all(sockets.map(text)))).toEqual(new Set(['hello']));
    await expect(view.connect({ ...address, port: 1 })).rejects.toMatchObject({ code: 'ECONNREFUSED' });
  });

  it('resolves the host names that it is given', async () => {
    const { shell } = await openTestView({}, { hosts: ['127.77.0.1 pay.invalid'] });
    expect(await shell('getent hosts pay.invalid')).toMatch(/^127\.77\.0\.1 /);
  });

  it.each([
    ['exit 3', [3, null]],
    ['kill -TERM $$', [null, 'SIGTERM']],
    ['trap "" USR1; kill -USR1 0', [0, null]],
  ])('passes on the end of %s', async (line, end) => {
    const { view, directory } = await openTestView();
    const child = view.spawn(['/bin/sh', '-c', line], { cwd: directory, detached: true });
    expect(await once(child, 'exit')).toEqual(end);
  });

  it('ends its daemons when it is closed, and starts nothing after that', async () => {
    const { view, directory, shell } = await openTestView();
    const child = view.spawn(['/bin/sh', '-c', 'setsid sleep 600 &'], { cwd: directory });
    const output = text(child.stdout);
    await once(child, 'exit');
    await view.close();
    expect(await output).toBe('');
    await shell(': >ran');
    expect(readdirSync(directory)).toEqual([]);
    await expect(view.listen()).rejects.toThrow();
  });

  it('lists the modules that have been built with other code', async () => {
    const { view, directory, shell } = await openTestView({ 'same.js': 'a', 'other.js': 'a' });
    await shell('printf a >same.js; printf b >other.js; printf b >log.txt');
    await view.writeFile(join(directory, 'new.mjs'), '');
    const real = realpathSync(directory);
    expect(view.rebuiltModules().toSorted()).toEqual([join(real, 'new.mjs'), join(real, 'other.js')]);
  });

  it.each([
    [DISPOSABLE_MACHINE_VARIABLE, '1', true],
    [DISPOSABLE_MACHINE_VARIABLE, '0', false],
    ['CI', 'true', false],
  ])('is left out with %s=%s: %s', async (name, value, isLeftOut) => {
    vi.stubEnv(name, value);
    expect((await openTestView()).view === REAL_MACHINE).toBe(isLeftOut);
  });
});
