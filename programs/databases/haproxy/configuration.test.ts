import fc from 'fast-check';
import { expect, it } from 'vitest';
import { simulatedConfiguration } from './configuration.ts';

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

it.each(['bind :443 ssl crt a.pem', 'server a a:1 check check-ssl', 'lua-load a.lua', 'resolvers dns'])(
  'refuses a HAProxy configuration with the unsupported line "%s", unless it is commented out',
  (line) => {
    expect(() => linesOf(`\n ${line}`)).toThrow(
      expect.objectContaining({ position: { file: 'haproxy.cfg', line: 2 } }) as Error,
    );
    expect(linesOf(`# ${line}`)[0]).toBe('');
  },
);

it('rewriting a HAProxy configuration keeps the number of its lines, apart from the settings appended at its end', () => {
  const line = fc.oneof(fc.string(), fc.constantFrom('global', ' daemon', ' maxconn 1', 'defaults'));
  fc.assert(
    fc.property(fc.array(line, { minLength: 1 }), (lines) => {
      expect(linesOf(lines.join('\n')).slice(lines.length, lines.length + 2)).toEqual([
        'global',
        'nbthread 1',
      ]);
    }),
    { seed: 1 },
  );
});
