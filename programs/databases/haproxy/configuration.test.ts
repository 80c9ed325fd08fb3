import fc from 'fast-check';
import { expect, it } from 'vitest';
import { simulatedConfiguration } from './configuration.ts';

const linesOf = (text: string) => simulatedConfiguration(text, 'haproxy.cfg').split('\n');

it('removes directives about the real machine, and keeps the line numbers', () => {
  const text =
    'global\n  chroot /var/lib # jail\n  user haproxy\n  maxconn 9\nuserlist all\n  user ann password x';
  expect(linesOf(text)).toEqual([
    ...['global', '', '', '  maxconn 9', 'userlist all', '  user ann password x'],
    ...['global', 'nbthread 1', 'no strict-limits', ''],
  ]);
  expect(linesOf('global\ndefaults\n  maxconn 9\n')).toContain('maxconn 400');
});

it.each(['bind :443 ssl crt a.pem', 'server a a:1 check check-ssl', 'lua-load a.lua', 'resolvers dns'])(
  'refuses %s, unless it is a comment',
  (line) => {
    expect(() => linesOf(`\n ${line}`)).toThrow(
      expect.objectContaining({ position: { file: 'haproxy.cfg', line: 2 } }) as Error,
    );
    expect(linesOf(`# ${line}`)[0]).toBe('');
  },
);

it('never adds or removes a line of any text', () => {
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
