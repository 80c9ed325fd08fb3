import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defineSystem, keyValueStore, linearizable, program, runSystem } from 'lockstep';
import type { ProgramNode } from 'lockstep';
import { createIdentities } from 'lockstep/raft';
import { expect, it } from 'vitest';

const folder = mkdtempSync(join(tmpdir(), 'store-'));
await createIdentities(folder, ['a', 'b', 'c']);
const keys = ['a.pem', 'a.key', 'b.pem', 'b.key', 'c.pem', 'c.key', 'ca.pem'].map((file) => [
  `keys/${file}`,
  readFileSync(join(folder, file), 'utf8'),
]);
rmSync(folder, { recursive: true });

const member = (name: string): ProgramNode =>
  program('./store.ts', {
    args: [name, '--bootstrap'],
    env: { MEMBERS: 'a=a:7001 b=b:7001 c=c:7001' },
    files: Object.fromEntries(keys) as Record<string, string>,
  });
const client = (name: string): ProgramNode => program('./client.ts', { args: [name] });
const requests = [{ call: 'put' }, { call: 'get' }];

const store = defineSystem({
  nodes: { a: member('a'), b: member('b'), c: member('c'), ann: client('ann'), bob: client('bob') },
  requests: { ann: requests, bob: requests },
  properties: [linearizable(keyValueStore)],
  faults: ['crash', 'partition', 'isolate', 'pause', 'suspend', 'diskSlow'],
});

it('is linearizable under all injected faults', async () => {
  let answered = 0;
  for (let seed = 1; seed <= 20; seed += 1) {
    const { violation, properties } = await runSystem(store, seed);
    expect(violation).toBeNull();
    answered += properties.find(({ id }) => id === 'linearizable')?.exercised ?? 0;
  }
  expect(answered).toBeGreaterThan(1000);
});
