import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { describeGoroutines, formatGoroutines, parseGoroutines } from './goroutines.ts';

const PACKAGES = new Set(['example.com/app', 'gopkg.in/yaml.v3']);

type Frame = readonly [name: string, place: string];

const printed = (frames: readonly Frame[]): string =>
  frames.map(([name, place]) => `${name}(0x1, {0x2})\n\t${place} +0x5\n`).join('');

function goroutine(id: number, seconds: number, reason: string, ...frames: readonly Frame[]): string {
  const creator = 'created by main.main in goroutine 1\n\tapp/main.go:1 +0x2\n';
  return `\ngoroutine ${id} alive ${seconds * 1e9} ${reason}\n${printed(frames)}${creator}`;
}

const describe = (...parts: readonly string[]): readonly string[] =>
  describeGoroutines(parseGoroutines(parts.join(''), PACKAGES).goroutines);

const LOCK: readonly Frame[] = [
  ['sync.(*Mutex).Lock', 'sync/mutex.go:46'],
  ['main.pay', 'app/pay_linux_.go:9'],
];

const heldBy = (id: number): string => `held by ${id}\n${printed([['main.audit', 'app/audit.go:4']])}`;

it('names the innermost function outside the standard library, the longest wait first, and locks before all', () => {
  const lines = describe(
    goroutine(1, 5, 'select', ['gopkg.in/yaml%2ev3.parse', 'gopkg.in/yaml.v3@v3.0.1/parse.go:3']),
    goroutine(2, 2, 'sync.Mutex.Lock', ...LOCK),
    goroutine(
      3,
      60,
      'IO wait',
      ['net.(*conn).Read', 'net/net.go:1'],
      ['net/http.serve', 'net/http/server.go:2'],
    ),
    goroutine(4, 3, 'sync.Mutex.Lock', ...LOCK),
  );

  expect(lines).toEqual([
    'main.pay (app/pay_linux.go:9) in sync.Mutex.Lock for 3 s, and 1 more',
    'http.serve (http/server.go:2) in IO wait for 1 min',
    'yaml.v3.parse (parse.go:3) in select for 5 s',
  ]);
});

it.each([
  [2, '  it holds that lock itself, since main.audit (app/audit.go:4)'],
  [
    3,
    '  the lock was taken in main.audit (app/audit.go:4) by a goroutine that is now at main.audit (app/audit.go:5) in chan receive',
  ],
  [9, '  the lock was taken in main.audit (app/audit.go:4) by a goroutine that has ended'],
])('says where goroutine %i has taken the lock, and where it is now', (id, line) => {
  const lines = describe(
    goroutine(2, 2, 'sync.Mutex.Lock', ...LOCK),
    heldBy(id),
    goroutine(3, 1, 'chan receive', ['main.audit', 'app/audit.go:5']),
  );

  expect(lines[1]).toBe(line);
});

it("adds the test's own line, and keeps apart the goroutines that it has called differently", () => {
  const gate: Frame = ['example.com/app.Pass', 'app/gate.go:5'];
  const helper: Frame = ['example.com/app.visit', 'app/gate_test.go:3'];
  const lines = describe(
    goroutine(2, 2, 'chan receive', gate, helper, ['example.com/app.TestGate', 'app/gate_test.go:9']),
    goroutine(3, 1, 'chan receive', gate, ['example.com/app.TestGate.func1', 'app/gate_test.go:7']),
  );

  expect(lines).toEqual([
    'app.Pass (app/gate.go:5) in chan receive for 2 s, called from app/gate_test.go:9',
    'app.Pass (app/gate.go:5) in chan receive for 1 s, called from app/gate_test.go:7',
  ]);
});

it('formats the whole stack of a goroutine, with its creator and the holder of its lock', () => {
  const { goroutines } = parseGoroutines(goroutine(2, 2, 'sync.Mutex.Lock', ...LOCK) + heldBy(3), PACKAGES);

  expect(formatGoroutines(goroutines)).toEqual([
    'goroutine 2: sync.Mutex.Lock for 2 s',
    '  sync.(*Mutex).Lock (sync/mutex.go:46)',
    '  main.pay (app/pay_linux.go:9)',
    '  created by main.main (app/main.go:1)',
    '  goroutine 3 took the lock in main.audit (app/audit.go:4)',
  ]);
});

it('finds the same goroutines whatever follows the list', async () => {
  const listing = goroutine(1, 1, 'chan send', ['main.release', 'app/main.go:8']);
  const property = fc.property(fc.string({ unit: 'binary-ascii' }), (text) => {
    expect(describe(listing, '\n', text)).toEqual(describe(listing));
  });
  await fc.assert(property, { seed: 1 });
});
