import fc from 'fast-check';
import { expect, it } from 'vitest';
import { describeGoroutines } from './goroutines.ts';

const PACKAGES = new Set(['example.com/app', 'gopkg.in/yaml.v3']);

function goroutine(
  seconds: number,
  reason: string,
  ...frames: readonly (readonly [string, string])[]
): string {
  const stack = frames.map(([name, place]) => `${name}(0x1, {0x2})\n\t${place} +0x5\n`).join('');
  return `\nwaiting ${seconds * 1e9} ${reason}\n${stack}created by main.main in goroutine 1\n\tapp/main.go:1 +0x2\n`;
}

it('names the innermost function outside the standard library, the longest wait first, and locks before all', () => {
  const lock = [
    ['sync.(*Mutex).Lock', 'sync/mutex.go:46'],
    ['main.pay', 'app/pay_linux_.go:9'],
  ] as const;
  const listing = [
    goroutine(5, 'select', ['gopkg.in/yaml%2ev3.parse', 'gopkg.in/yaml.v3@v3.0.1/parse.go:3']),
    goroutine(2, 'sync.Mutex.Lock', ...lock),
    goroutine(
      60,
      'IO wait',
      ['net.(*conn).Read', 'net/net.go:1'],
      ['net/http.(*conn).serve', 'net/http/server.go:2'],
    ),
    goroutine(3, 'sync.Mutex.Lock', ...lock),
  ].join('');

  expect(describeGoroutines(listing, PACKAGES)).toEqual([
    'main.pay (app/pay_linux.go:9) in sync.Mutex.Lock for 3 s, and 1 more',
    'http.(*conn).serve (http/server.go:2) in IO wait for 1 min',
    'yaml.v3.parse (parse.go:3) in select for 5 s',
  ]);
});

it('finds the same goroutines whatever follows the list', () => {
  const listing = goroutine(1, 'chan send', ['main.release', 'app/main.go:8']);
  const property = fc.property(fc.string({ unit: 'binary-ascii' }), (text) => {
    expect(describeGoroutines(`${listing}\n${text}`, PACKAGES)).toEqual(
      describeGoroutines(listing, PACKAGES),
    );
  });
  fc.assert(property, { seed: 1 });
});
