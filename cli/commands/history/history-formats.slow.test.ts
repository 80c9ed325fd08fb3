import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { FakeBackend } from '../../testing/fake-backend.ts';
import { Sandbox } from '../../testing/sandbox.ts';

let sandbox: Sandbox;

beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => {
  sandbox.remove();
});

function check(text: string | Uint8Array, model: string, ...options: string[]): Promise<number> {
  writeFileSync(join(sandbox.directory, 'history'), text);
  return sandbox.run(new FakeBackend(), 'check-history', 'history', '--model', model, ...options);
}

/** A stale read: it returns a value that has already been overwritten. */
const STALE = `{:type :invoke, :f :write, :value 1, :process 0, :time 10, :index 0}
{:type :ok, :f :write, :value 1, :process 0, :time 20, :index 1}
{:type :info, :f :start-partition, :process :nemesis, :value {"n1" #{"n2"}}, :time 25}
{:type :invoke, :f :write, :value 2, :process 0, :time 30, :index 2}
{:type :ok, :f :write, :value 2, :process 0, :time 40, :index 3}

{:type :invoke, :f :read, :value nil, :process 1, :time 50, :index 4}
{:type :ok, :f :read, :value 1, :process 1, :time 60, :index 5}
`;

it('identifies a process by its name, whichever Unicode normal form it has', async () => {
  const name = 'Zoë';
  const line = (type: string, process: string): string =>
    JSON.stringify({ process, type, f: 'write', value: 1 });
  const text = [line('invoke', name.normalize('NFC')), line('ok', name.normalize('NFD'))].join('\n');
  expect(await check(text, 'register')).toBe(0);
});

describe('a history in EDN', () => {
  it('is checked, with the lines of its file', async () => {
    expect(await check(STALE, 'register', '--json')).toBe(1);
    const { window } = JSON.parse(sandbox.stdout) as { window: object[] };
    expect(window.at(-1)).toMatchObject({ process: 1, f: 'read', value: 1, invoked: 7, answered: 8 });
    expect(await check(STALE.replace(':ok, :f :read, :value 1', ':ok, :f :read, :value 2'), 'register')).toBe(
      0,
    );
  });

  it('may be a list with an operation on each line', async () => {
    const lines = STALE.trim().split('\n');
    for (const [open, close] of [
      ['[', ']'],
      ['; all of it\n( ', '\n)\n'],
    ] as const) {
      expect(await check(`${open}${lines.join('\n ')}${close}`, 'register')).toBe(1);
    }
    const mistaken = lines.with(1, (lines[1] ?? '').replace(':ok', ':okay'));
    expect(await check(`[${mistaken.join('\n ')}]`, 'register')).toBe(2);
    expect(sandbox.stderr).toMatch(/^error: history:2:\d+: found ":okay"|found "okay"/m);
  });

  it('may have its operations on several lines, or several on one', async () => {
    const printed = STALE.trim().replaceAll(', :', '\n  :');
    for (const text of [
      printed,
      `[${printed}]`,
      `(${printed.replaceAll('{:type', '#jepsen.history.Op {:type')})`,
      STALE.replaceAll('\n', ' '),
      `[${STALE.trim().replaceAll('\n', ',')}]`,
      `#_{:process 9, :type :ok} [\n${STALE.replaceAll('}\n', '} ; } "\n')}]`,
    ]) {
      expect(await check(text, 'register')).toBe(1);
      expect(await check(text.replace(/:read(,?\s*):value 1/, ':read$1:value 2'), 'register')).toBe(0);
    }
    expect(await check(`[${printed.replace(':ok', ':okay')}]`, 'register')).toBe(2);
    expect(sandbox.stderr).toMatch(/^error: history:7:8: found "okay", expected :type to be "invoke"/);
  });

  it('may be empty', async () => {
    for (const text of ['[]', '()', '; none\n [\n]\n']) expect(await check(text, 'register')).toBe(4);
  });

  it('may have comments, and the records of newer versions', async () => {
    const records = STALE.replace(/^\{/gm, '#jepsen.history.Op{');
    expect(await check(`; from the store\n${records}`, 'register')).toBe(1);
  });

  it('may be of independent objects, whose values are lists of key and value', async () => {
    const lines = [
      '{:type :invoke, :f :write, :value [0 3], :process 0}',
      '{:type :ok, :f :write, :value [0 3], :process 0}',
      '{:type :invoke, :f :cas, :value [0 [3 4]], :process 0}',
      '{:type :info, :f :cas, :value [0 [3 4]], :process 0, :error :timeout}',
      '{:type :invoke, :f :read, :value [1 nil], :process 1}',
      '{:type :ok, :f :read, :value [1 nil], :process 1}',
      '{:type :invoke, :f :read, :value [0 nil], :process 1}',
      '{:type :ok, :f :read, :value [0 4], :process 1}',
    ].join('\n');
    expect(await check(lines, 'cas-register')).toBe(0);
    expect(await check(lines.replace('[0 4]', '[0 5]'), 'cas-register')).toBe(1);
    expect(await check(lines.replace('[0 4]', '[1 4]'), 'cas-register')).toBe(2);
    expect(sandbox.stderr).toMatch(
      /^error: history:8:30: found \[1,4\], expected :value to be a list \[0, value\]/,
    );
  });

  it('may come from a key-value store that returns an empty string for a missing key', async () => {
    const lines = [
      '{:process 0, :type :invoke, :f :get, :key "4", :value nil}',
      '{:process 0, :type :ok, :f :get, :key "4", :value ""}',
      '{:process 0, :type :invoke, :f :append, :key "4", :value "x 0 0 y"}',
      '{:process 0, :type :ok, :f :append, :key "4", :value "x 0 0 y"}',
      '{:process 1, :type :invoke, :f :get, :key "4", :value nil}',
      '{:process 1, :type :ok, :f :get, :key "4", :value "x 0 0 y"}',
    ];
    expect(await check(lines.join('\n'), 'kv')).toBe(0);
    expect(await check([...lines.slice(0, 5), lines[1]?.replace('0', '1')].join('\n'), 'kv')).toBe(1);
  });

  it.each<[what: string, line: string, message: RegExp]>([
    [
      'a map without its end',
      '{:type :invoke, :f :read',
      /^error: history:2:1: found \{:type :invoke, :f :read, expected a closing }/,
    ],
    ['mismatched brackets', '{:value [1 2}}', /^error: history:2:1: found/],
    ['a bracket too many', '{:value 1}]', /^error: history:2:1: found/],
    [
      'a number too large',
      '{:process 1, :type :invoke, :f :write, :value 9007199254740993}',
      /^error: history:2:47: found 9007199254740993/,
    ],
    [
      'an unknown function',
      '{:process 1, :type :invoke, :f :txn, :value []}',
      /^error: history:2:32: found "txn", expected :f to be "read"/,
    ],
  ])('is rejected with its position if it contains %s', async (_, line, message) => {
    expect(await check(`{:process 0, :type :invoke, :f :read}\n${line}\n`, 'register')).toBe(2);
    expect(sandbox.stderr).toMatch(message);
  });
});

describe('a log that Porcupine reads', () => {
  const LOG = [
    'INFO  jepsen.core - Worker 0 starting',
    'INFO  jepsen.util - 0\t:invoke\t:write\t4',
    'INFO  jepsen.util - 0\t:ok\t:write\t4',
    'INFO  jepsen.util - 1\t:invoke\t:cas\t[4 2]',
    'INFO  jepsen.util - 1\t:info\t:cas\t:timed-out',
    'INFO  jepsen.util - :nemesis\t:info\t:start\t"Cut off"',
    'INFO  jepsen.util - 2\t:invoke\t:read\tnil',
    'INFO  jepsen.util - 2\t:ok\t:read\t2',
  ].join('\n');

  it('is checked, ignoring the lines that are not operations', async () => {
    expect(await check(LOG, 'cas-register')).toBe(0);
    expect(sandbox.stdout).toContain('3 operations');
    expect(await check(LOG.replace(':read\t2', ':read\t3'), 'cas-register')).toBe(1);
  });

  it("may begin with a date, and have lines without the logger's prefix", async () => {
    const head = '2025-11-02 10:00:00,011{GMT}\tINFO\t[main] jepsen.core: Running test:\n{:concurrency 2}\n';
    expect(await check(head + LOG, 'cas-register')).toBe(0);
  });

  it("may lack the logger's prefix on every line", async () => {
    expect(await check(LOG.replace(/^.* - /gm, ''), 'cas-register')).toBe(0);
  });
});

describe('JSON Lines of independent objects', () => {
  it('have lists of key and value', async () => {
    const lines = [
      { type: 'invoke', f: 'write', value: ['a', 3], process: 0 },
      { type: 'ok', f: 'write', value: ['a', 3], process: 0 },
      { type: 'invoke', f: 'read', value: ['b', null], process: 0 },
      { type: 'ok', f: 'read', value: ['b', null], process: 0 },
    ].map((line) => JSON.stringify(line));
    expect(await check(lines.join('\n'), 'register')).toBe(0);
    expect(await check(lines.join('\n').replace('["b",null],"process":0}$', '["b",3]}'), 'register')).toBe(0);
  });
});

describe('an unsupported format is named, with a way to convert it', () => {
  it.each<[what: string, text: string | Uint8Array, message: RegExp]>([
    [
      'a JSON list',
      '[{"process":0}]',
      /found a JSON list, expected one operation on each line.* jq -c '\.\[\]' FILE/,
    ],
    ['a JSON list on several lines', '[\n  {', /found a JSON list/],
    ['CSV', 'process,type,f,value\n0,invoke,read,', /found CSV.* mlr --icsv --ojsonl/],
    [
      'CSV with semicolons',
      'process; type; f; value\n0; invoke; read;',
      /found CSV with semicolons.* --ifs ';'/,
    ],
    ['CSV with blanks', 'process, type, f, value\n0, invoke, read, ', /found CSV, .* clean-whitespace/],
    ['YAML', '- process: 0\n  type: invoke', /found YAML/],
    ['XML', '<history/>', /found XML/],
    [
      'text',
      'Dear reader,\nhow\nare\nyou?',
      /^error: history:1:1: found "Dear reader,", expected a history: JSON Lines such as/,
    ],
    ['a packed file', new Uint8Array([0x1f, 0x8b, 8, 0]), /it is a gzip archive: use gunzip/],
    ['one in bzip2', 'BZh91AY&SY', /it is a bzip2 archive: use bunzip2/],
    [
      'a blank that is none',
      '{:process 0,\u00a0:type :invoke, :f :read}',
      /found no such field, expected :type .* \(1:13 is a no-break space \(U\+00A0\): write a space\)/,
    ],
    [
      'an operation of another model',
      '{"process":0,"type":"invoke","f":"get","key":"a"}',
      /found "get", expected "f" to be "read", "write"; the model kv has it: use --model kv/,
    ],
  ])('for %s', async (_, text, message) => {
    expect(await check(text, 'register')).toBe(2);
    expect(sandbox.stderr).toMatch(message);
  });
});

describe('all formats', () => {
  const operation = fc.record({
    process: fc.nat(3),
    write: fc.option(fc.integer({ min: -9, max: 9 })),
    type: fc.constantFrom('ok', 'fail', 'info'),
    read: fc.option(fc.integer({ min: -9, max: 9 })),
  });

  it('give the same verdict for the same operations', async () => {
    await fc.assert(
      fc.property(fc.array(operation, { minLength: 1, maxLength: 6 }), async (operations) => {
        const rows = operations.flatMap(({ process, write, type, read }) => {
          const f = write === null ? 'read' : 'write';
          return [
            { process, type: 'invoke', f, value: write },
            { process, type, f, value: write ?? read },
          ];
        });
        const edn = (value: number | null): string => (value === null ? 'nil' : String(value));
        const texts = [
          rows.map((row) => JSON.stringify(row)),
          rows.map(
            ({ process, type, f, value }) =>
              `{:process ${process}, :type :${type}, :f :${f}, :value ${edn(value)}}`,
          ),
          rows.map(
            ({ process, type, f, value }) => `INFO  jepsen.util - ${process}\t:${type}\t:${f}\t${edn(value)}`,
          ),
        ];
        const codes: number[] = [];
        for (const lines of texts) codes.push(await check(lines.join('\n'), 'register'));
        expect(new Set(codes).size).toBe(1);
        expect([0, 1, 4]).toContain(codes[0]);
      }),
      { numRuns: 60, seed: 1 },
    );
  });

  it('reject invalid input with a position, and never crash the reader', async () => {
    const piece = fc.constantFrom(
      '{',
      '}',
      '[',
      ']',
      '(',
      ')',
      ':process ',
      ':type ',
      ':ok',
      '"',
      '\\',
      '#',
      '#_',
      ';',
      '0',
      ' ',
      '\n',
      ',',
      'nil',
      '{"process":',
      '\t:invoke\t:read\t',
    );
    await fc.assert(
      fc.property(fc.array(piece, { maxLength: 20 }), async (pieces) => {
        const code = await check(pieces.join(''), 'register');
        expect([0, 2, 4]).toContain(code);
        if (code === 2) expect(sandbox.stderr).toMatch(/^error: history:\d+:\d+: found /);
      }),
      { numRuns: 300, seed: 1 },
    );
  });
});
