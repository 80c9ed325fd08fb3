import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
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

function check(text: string, model: string, ...options: string[]): Promise<number> {
  writeFileSync(join(sandbox.directory, 'history'), text);
  return sandbox.run(new FakeBackend(), 'check-history', 'history', '--model', model, ...options);
}

describe('the initial value of a register', () => {
  const edn = `{:process 0, :type :invoke, :f :read, :value nil}
    {:process 0, :type :ok, :f :read, :value 0}
    {:process 0, :type :invoke, :f :write, :value 4}
    {:process 0, :type :ok, :f :write, :value 4}`;
  const log = '0 :invoke :read nil\n0 :ok :read 0';
  const read = { process: 0, type: 'invoke', f: 'read' };
  const json = `${JSON.stringify(read)}\n${JSON.stringify({ ...read, type: 'ok', value: 0 })}`;

  it.each([
    ['register', edn],
    ['cas-register', edn],
    ['register', log],
    ['cas-register', json],
    ['kv', json.replaceAll('"read"', '"get","key":"a"')],
    ['kv', edn.replaceAll(':read', ':get, :key 1').replaceAll(':write', ':put, :key 1')],
  ])(
    'can be given, and is suggested if it alone makes the history fail (model %s, history %s)',
    async (model, text) => {
      expect(await check(text, model)).toBe(1);
      expect(sandbox.stdout).toMatch(
        /The history is linearizable if (the register|each key) starts with 0\./,
      );
      expect(sandbox.stdout).toContain(`check-history history --model ${model} --initial=0\n`);
      expect(await check(text, model, '--initial=0')).toBe(0);
      expect(await check(text, model, '--initial', '-1')).toBe(1);
      expect(sandbox.stdout).toContain('that no order explains, starting with -1:');
    },
  );

  const read3 = `{:process 1, :type :invoke, :f :read} {:process 1, :type :ok, :f :read, :value 3}`;

  it('is left open if one explains the first wrong response but not a later one', async () => {
    const text = `${edn}\n${read3}`;
    expect(await check(text, 'register')).toBe(1);
    expect(sandbox.stdout).toContain('This response is correct if its register starts with 0.');
    expect(sandbox.stdout).toContain('check-history history --model register --initial-unknown\n');
    expect(await check(text, 'register', '--json')).toBe(1);
    expect(JSON.parse(sandbox.stdout)).toMatchObject({ windowLinearizableFrom: 0 });
    expect(await check(text, 'register', '--initial-unknown')).toBe(1);
    expect(sandbox.stdout).toMatch(/for any earlier state[^]*read +3 .*no order explains this response/);
    expect(sandbox.stdout).not.toContain('--initial');
  });

  /** Returns a history in which one process completes these operations in turn. */
  const inTurn = (...operations: object[]): string =>
    operations
      .flatMap((each) =>
        ['invoke', 'ok'].map((type) => JSON.stringify({ process: 0, type, key: 'a', ...each })),
      )
      .join('\n');

  it('can differ between keys, for which the advice leads to a verdict', async () => {
    const text = inTurn({ f: 'read', value: 7 }, { f: 'read', key: 'b', value: 8 });
    expect(await check(text, 'register')).toBe(1);
    const [advice = ''] = /--initial\S*/.exec(sandbox.stdout) ?? [];
    expect(await check(text, 'register', advice)).toBe(0);
  });

  const failedCas = { f: 'cas', value: [1, 2], result: false };
  const append = { f: 'append', value: 'x' };

  it.each([
    ['cas-register', [failedCas, { f: 'read', value: 5 }], 0],
    ['cas-register', [failedCas, { f: 'read', value: 1 }], 4],
    ['kv', [{ f: 'get', value: 'a' }, append, { f: 'get', value: 'ax' }], 0],
    ['kv', [append, { f: 'get', value: 'y' }], 4],
  ])('must exist for a pass, even if it is unknown: %s, %j', async (model, operations, code) => {
    expect(await check(inTurn(...operations), model, '--initial-unknown')).toBe(code);
  });

  it('cannot be both given and unknown', async () => {
    expect(await check(edn, 'register', '--initial=0', '--initial-unknown')).toBe(2);
  });

  it('is not suggested if it would not help', async () => {
    const written = edn.split('\n').slice(2).join('\n');
    for (const text of [`${written}\n${read3}`, `${written}\n${edn}`]) {
      expect(await check(text, 'register')).toBe(1);
      expect(sandbox.stdout).not.toContain('--initial');
    }
  });

  it('can be any value', async () => {
    for (const [value, option] of [
      ['"a b"', "--initial='a b'"],
      ['"0"', '--initial=\'"0"\''],
      ['"nil"', '--initial=\'"nil"\''],
      [':a', '--initial=:a'],
      ['true', '--initial=true'],
    ] as const) {
      const text = edn.replace(':value 0', `:value ${value}`);
      expect(await check(text, 'register')).toBe(1);
      expect(sandbox.stdout).toContain(` ${option}\n`);
      expect(await check(text, 'register', option.replaceAll("'", ''))).toBe(0);
    }
    for (const none of ['nil', 'null']) expect(await check(edn, 'register', '--initial', none)).toBe(1);
    expect(await check(edn, 'register', '--initial', '[1]')).toBe(2);
    expect(await check(edn, 'register', '--initial', '9007199254740993')).toBe(2);
  });
});
