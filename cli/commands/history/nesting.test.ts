import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { FakeBackend } from '../../testing/fake-backend.ts';
import { Sandbox } from '../../testing/sandbox.ts';

const FORMATS = {
  EDN: (type: string, value: string) => `{:process 0 :type :${type} :f :write :value ${value}}`,
  JSON: (type: string, value: string) => `{"process":0,"type":"${type}","f":"write","value":${value}}`,
  log: (type: string, value: string) => `INFO jepsen.util - 0 :${type} :write ${value}`,
};

it.each(Object.entries(FORMATS))(
  'refuses nested values in %s with a message, however deep they are',
  async (_, lineOf) => {
    const sandbox = new Sandbox();
    onTestFinished(() => sandbox.remove());
    const check = (depth: number): Promise<number> => {
      const value = '['.repeat(depth) + ']'.repeat(depth);
      writeFileSync(
        join(sandbox.directory, 'history'),
        `${lineOf('invoke', value)}\n${lineOf('ok', value)}\n`,
      );
      return sandbox.run(new FakeBackend(), 'check-history', 'history', '--model', 'register');
    };

    expect({ deep: await check(999), tooDeep: await check(100_000) }).toEqual({ deep: 2, tooDeep: 2 });
    expect(sandbox.stderr).toContain('found values nested too deeply, expected at most 1000 levels');
  },
);
