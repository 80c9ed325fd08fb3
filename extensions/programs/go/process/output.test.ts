import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { GoOutput, GoPanic } from './output.ts';
import type { OutputStream } from './output.ts';

function outputOf(writes: readonly (readonly [OutputStream, string | Uint8Array])[]): {
  readonly output: GoOutput;
  readonly logged: readonly string[];
} {
  const logged: string[] = [];
  const output = new GoOutput(
    (_stream, line) => logged.push(line),
    () => undefined,
  );
  for (const [stream, data] of writes) output.write(stream, Buffer.from(data));
  output.flush();
  return { output, logged };
}

describe('the output of a Go program', () => {
  it('has the same lines however the writes split it', async () => {
    const lines = fc.array(fc.oneof(fc.string({ unit: 'grapheme' }), fc.json()));
    const property = fc.property(lines, fc.nat(), (expected, position) => {
      const bytes = Buffer.from(expected.map((line) => `${line}\n`).join(''));
      const at = position % (bytes.length + 1);
      const parts = [bytes.subarray(0, at), bytes.subarray(at)];

      expect(outputOf(parts.map((part) => ['stdout', part])).logged).toEqual(expected);
    });
    await fc.assert(property, { seed: 1 });
  });

  it('merges the JSON objects of standard output, and nothing else', () => {
    const { output } = outputOf([
      ['stdout', '{"term":1,"role":"follower"}\n{not json}\n[1]\n'],
      ['stderr', '{"term":9}\n'],
      ['stdout', '{"term":2}'],
    ]);

    expect(output.reported).toEqual({ term: 2, role: 'follower' });
  });

  it('keeps each overwritten version, with the lines of different fields together', () => {
    const { output } = outputOf([['stdout', '{"index":0}\n']]);
    output.takeOverwritten();
    output.write(
      'stdout',
      Buffer.from('{"index":1}\n{"sum":1}\n{"index":2}\n{"sum":3}\n{"index":3,"sum":6}\n'),
    );

    expect(output.takeOverwritten()).toEqual([
      { index: 1, sum: 1 },
      { index: 2, sum: 3 },
    ]);
    expect(output.takeOverwritten()).toEqual([]);
  });

  it('takes a panic only from the runtime', () => {
    const { output, logged } = outputOf([
      ['stderr', 'panic: a log line\n'],
      ['runtime', 'from println\npanic: '],
      ['runtime', 'broken\n\ngoroutine 1 [running]:\n'],
    ]);

    expect(logged).toEqual(['panic: a log line', 'from println']);
    expect(output.crash).toEqual(['panic: broken', '', 'goroutine 1 [running]:']);
  });
});

describe('a panic', () => {
  it('has the message and the frames of its own goroutine', () => {
    const panic = new GoPanic([
      'fatal error: sync: unlock of unlocked mutex',
      '',
      'goroutine 7 [running]:',
      'runtime.throw({0x1, 0x2})',
      '\truntime/panic.go:1094 +0x3',
      'main.(*store).Apply(0x44a000, {0x1, 0x2})',
      '\texample.com/store/store.go:28 +0x4',
      'main.serve(...)',
      '\texample.com/store/main.go:12',
      '',
      'goroutine 1 [sleep]:',
      'main.main()',
      '\texample.com/store/main.go:5 +0x2',
    ]);

    expect(String(panic)).toBe('fatal error: sync: unlock of unlocked mutex');
    expect(panic.frames).toEqual([
      { name: 'runtime.throw', place: 'runtime/panic.go:1094' },
      { name: 'main.(*store).Apply', place: 'example.com/store/store.go:28' },
      { name: 'main.serve', place: 'example.com/store/main.go:12' },
    ]);
  });

  it('keeps any text as its stack', async () => {
    const property = fc.property(fc.array(fc.string()), (lines) => {
      expect(new GoPanic(['panic: x', ...lines]).stack).toBe(['panic: x', ...lines].join('\n').trimEnd());
    });
    await fc.assert(property, { seed: 1 });
  });
});
