import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { readReferencedFiles, simulatedConfiguration } from './configuration.ts';

const linesOf = (text: string) => simulatedConfiguration(text, 'haproxy.cfg').split('\n');

it('the rewritten HAProxy configuration omits directives about the real machine, such as chroot, and keeps the line numbers', () => {
  const text =
    'global\n  chroot /var/lib # jail\n  user haproxy\n  maxconn 9\nuserlist all\n  user ann password x';
  expect(linesOf(text)).toEqual([
    ...['global', '', '', '  maxconn 9', 'userlist all', '  user ann password x'],
    ...['global', 'nbthread 1', 'no strict-limits', ''],
  ]);
  expect(linesOf('global\ndefaults\n  maxconn 9\n')).toContain('maxconn 400');
});

it.each([
  'bind :443 ssl crt a.pem',
  'server a a:1 check check-ssl',
  'lua-load a.lua',
  'option  external-check',
  'resolvers dns',
])('refuses a HAProxy configuration with the unsupported line "%s", unless it is commented out', (line) => {
  expect(() => linesOf(`\n ${line}`)).toThrow(
    expect.objectContaining({ position: { file: 'haproxy.cfg', line: 2 } }) as Error,
  );
  expect(linesOf(`# ${line}`)[0]).toBe('');
});

it('rewriting a HAProxy configuration keeps the number of its lines, apart from the settings appended at its end', async () => {
  const line = fc.oneof(fc.string(), fc.constantFrom('global', ' daemon', ' maxconn 1', 'defaults'));
  await fc.assert(
    fc.property(fc.array(line, { minLength: 1 }), (lines) => {
      expect(linesOf(lines.join('\n')).slice(lines.length, lines.length + 2)).toEqual([
        'global',
        'nbthread 1',
      ]);
    }),
    { seed: 1 },
  );
});

it('recognizes a directive only as the first words of a line, with any spacing', () => {
  const removed = [
    'daemon',
    'user  ann  ',
    'group  staff  ',
    'group staff',
    'stats  socket a',
    'stats  timeout 1s',
  ];
  const kept = [
    'log-format x',
    'group staff users ann',
    'acl a path program daemon resolvers bind x ssl',
    'bind :80 ssl-min-ver x',
    'acl a path "a #b"',
    'acl a path a#b',
  ];
  expect(linesOf([...removed, ...kept].join('\n')).slice(0, 12)).toEqual([...removed.map(() => ''), ...kept]);
  expect(linesOf('  global  \nmaxconn 9')).not.toContain('maxconn 400');
  expect(linesOf('global\n  listen global\nmaxconn 9')).toContain('maxconn 400');
});

it('reads only the referenced files that are inside the folder of the configuration', () => {
  const root = temporaryProject({
    'outer.map': '',
    'proxy/maps.d/hosts.map': 'hosts',
    'proxy/absolute.map': '',
  });
  expect(
    readReferencedFiles(
      'map(./maps.d/hosts.map) maps.d ../outer.map /absolute.map missing.map',
      `${root}/proxy/a.cfg`,
    ),
  ).toEqual({ 'maps.d/hosts.map': Buffer.from('hosts') });
  expect(readReferencedFiles('', `${root}/a.cfg`)).toEqual({});
});
