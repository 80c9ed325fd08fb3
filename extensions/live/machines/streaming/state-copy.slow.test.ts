import { mkdtemp, readFile, readdir, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { DamagedStateFile } from '../../storage/state-file-error.ts';
import { listMachine, numbersBelow } from '../testing/list-machine.ts';
import type { List } from '../testing/list-machine.ts';
import { StateCopy } from './state-copy.ts';
import type { StreamingMachine } from './streaming-machine.ts';

const machine = listMachine();
let root: string;
let count = 0;
const newFolder = (): string => join(root, String((count += 1)));

beforeEach(async () => {
  root = await mkdtemp(join(tmpdir(), 'lockstep-copy-'));
});
afterEach(() => rm(root, { recursive: true }));

/** Performs the steps that a member performs when Raft takes a snapshot. */
async function saved(copy: StateCopy<List>): Promise<number> {
  const { position } = copy;
  await copy.journal.flush();
  await copy.runMaintenance(() => position);
  return position;
}

it('a reopened state copy has exactly the commands up to the position that Raft saved, even if later ones reached the disk', async () => {
  const steps = fc.array(fc.constantFrom('apply', 'apply', 'apply', 'save', 'beyond', 'reopen'), {
    size: 'medium',
    maxLength: 30,
  });
  await fc.assert(
    fc.property(steps, async (all) => {
      let copy = await StateCopy.create(machine, newFolder());
      let model: string[] = [];
      let position = 0;
      for (const [at, step] of [...all, 'reopen'].entries()) {
        if (step === 'apply') expect(copy.apply([String(at)])).toEqual([{ value: model.push(String(at)) }]);
        if (step === 'save') position = await saved(copy);
        if (step === 'beyond') await Promise.all([copy.journal.flush(), copy.runMaintenance(() => position)]);
        if (step !== 'reopen') continue;
        await copy.close();
        copy = await StateCopy.open(machine, copy.folder, position);
        model = model.slice(0, position);
        expect(copy.query(null)).toEqual(model);
      }
      await copy.close();
    }),
    { seed: 1, numRuns: 12 },
  );
});

it('a reopened state copy neither applies nor sends to other members a command that lies beyond the position that Raft saved', async () => {
  const copy = await StateCopy.create(machine, newFolder());
  for (const text of ['kept', 'dropped']) copy.apply([text]);
  await copy.journal.flush();
  await copy.close();
  const again = await StateCopy.open(machine, copy.folder, 1);
  expect(again.query(null)).toEqual(['kept']);
  expect(await again.journal.read(0)).toEqual({ first: 0, end: 1, text: '[["kept"]]' });
  expect(await again.journal.read(1)).toBeNull();
});

it.each<StreamingMachine<List>['snapshot']>([
  (state) => state,
  async function* (state) {
    yield* await Promise.resolve([...state]);
  },
])(
  'leaves commands that are applied while a snapshot is being written out of that snapshot',
  async (snapshot) => {
    const copy = await StateCopy.create({ ...machine, snapshot, hasFrozenItems: true }, newFolder());
    copy.apply([`0 ${'x'.repeat(100)}`]);
    await copy.journal.flush();
    const writing = copy.runMaintenance(() => 1);
    copy.apply(['1']);
    await writing;
    await copy.journal.flush();
    await copy.close();
    expect(copy.snapshotFor(2)?.position).toBe(1);
    expect((await StateCopy.open(machine, copy.folder, 2)).query(null)).toEqual(['0', '1']);
  },
);

it('postpones commands until it has read the items of an async snapshot that are not declared frozen', async () => {
  const snapshot = async function* (state: string[]) {
    for (const item of state) yield await Promise.resolve(item);
  };
  const copy = await StateCopy.create({ ...machine, snapshot }, newFolder());
  copy.apply([`0 ${'x'.repeat(100)}`]);
  await copy.journal.flush();
  const writing = copy.runMaintenance(
    () => 1,
    () => copy.apply(['1']),
  );
  expect(copy.apply(['1'])).toBeNull();
  await writing;
  await copy.journal.flush();
  await copy.close();
  expect((await StateCopy.open(machine, copy.folder, 2)).query(null)).toEqual(['0', '1']);
});

it('takes a snapshot that falls due within a batch at the end of that batch', async () => {
  const copy = await StateCopy.create(machine, newFolder());
  copy.apply([`0 ${'x'.repeat(100)}`]);
  await copy.journal.flush();
  copy.apply(['1'], () => false);
  const writing = copy.runMaintenance(
    () => 1,
    () => copy.apply(['2']),
  );
  copy.apply(['1']);
  await writing;
  await copy.journal.flush();
  await copy.close();
  expect(copy.snapshotFor(3)?.position).toBe(2);
  expect((await StateCopy.open(machine, copy.folder, 3)).query(null)).toEqual(['0', '1', '2']);
});

it('a state copy writes at most twice as many bytes of snapshots as of commands, and deletes old snapshots', async () => {
  const copy = await StateCopy.create(machine, newFolder());
  const snapshots = new Map<string, number>();
  for (const number of numbersBelow(64)) {
    copy.apply([`${number} ${'x'.repeat(1000)}`]);
    const { id = '', bytes = 0 } = copy.snapshotFor(await saved(copy)) ?? {};
    snapshots.set(id, bytes);
  }
  await copy.close();
  expect([...snapshots.values()].reduce((sum, bytes) => sum + bytes)).toBeLessThan(2 * 64 * 1020);
  expect((await readdir(copy.folder)).length).toBeLessThanOrEqual(3);
});

it('shares no mutable objects between the state and commands, results or snapshots', async () => {
  interface Box {
    readonly State: { value: number[] };
    readonly Item: number[];
    readonly Command: number[];
    readonly Result: number[];
    readonly Query: null;
    readonly Answer: number[];
  }
  const box: StreamingMachine<Box> = {
    apply(state, command) {
      state.value.push(0);
      return (state.value = command);
    },
    query: ({ value }) => value,
    snapshot: ({ value }) => [value],
    async restore(items) {
      const state = { value: [] as number[] };
      for await (const item of items) state.value = item;
      return state;
    },
  };
  const copy = await StateCopy.create(box, newFolder());
  const command = [1, 2, 3, 4];
  const seen = [command, copy.apply([command]), copy.query(null)];
  await copy.journal.flush();
  const writing = copy.runMaintenance(() => 1);
  copy.apply([[2]]);
  await writing;
  await copy.close();
  expect(seen).toEqual([[1, 2, 3, 4], [{ value: [1, 2, 3, 4] }], [1, 2, 3, 4]]);
  expect(copy.snapshotFor(1)?.position).toBe(1);
  expect((await StateCopy.open(box, copy.folder, 1)).query(null)).toEqual([1, 2, 3, 4]);
});

it.each([new Map(), { deep: [new Set()] }, NaN, Buffer.from('a'), new Date(0), 1n])(
  'refuses to write a snapshot with %o, which JSON cannot represent',
  async (item) => {
    const copy = await StateCopy.create<List>({ ...machine, snapshot: () => [item as never] }, newFolder());
    copy.apply(numbersBelow(20));
    await expect(saved(copy)).rejects.toThrow('is not plain data');
    await copy.close();
  },
);

it('fails a command whose apply is async, because its result is not plain data', async () => {
  const copy = await StateCopy.create({ ...machine, apply: () => Promise.resolve(1) as never }, newFolder());
  expect(copy.apply(['a'])).toEqual([
    { error: expect.stringMatching(/^apply\(\) .* Promise is not plain data/) as string },
  ]);
});

it.each([
  [() => [], 'has to read all of its items'],
  [(items: AsyncIterable<string>) => machine.restore(items).then(() => undefined), 'has to return the state'],
  [() => Promise.reject(new Error('broken')), 'broken'],
])('reports what is wrong with a faulty restore function', async (restore, why) => {
  const created = StateCopy.create({ ...machine, restore: restore as never }, newFolder());
  await expect(created).rejects.toThrow(new RegExp(`^restore\\(\\) has failed .*${why}`));
});

it("a state copy refuses to open a file with a changed byte or a truncated end, even if the machine's restore function catches the error", async () => {
  const copy = await StateCopy.create(machine, newFolder());
  copy.apply(numbersBelow(20));
  await saved(copy);
  copy.apply(['20']);
  await saved(copy);
  await copy.close();
  const careless = {
    ...machine,
    restore: (items: AsyncIterable<string>) => machine.restore(items).catch(() => []),
  };
  await StateCopy.open(careless, copy.folder, 2);
  const paths = (await readdir(copy.folder)).map((name) => join(copy.folder, name));
  expect(paths).toHaveLength(2);
  await fc.assert(
    fc.property(fc.constantFrom(...paths), fc.nat(), fc.nat(255), async (path, where, bits) => {
      const content = await readFile(path);
      const at = where % (await stat(path)).size;
      await writeFile(
        path,
        bits < 64 ? content.subarray(0, at) : content.map((byte, i) => (i === at ? byte ^ bits : byte)),
      );
      await expect(StateCopy.open(careless, copy.folder, 2)).rejects.toThrow(DamagedStateFile);
      await writeFile(path, content);
    }),
    { seed: 1, numRuns: 60 },
  );
});
