import { mkdtemp, readFile, readdir, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { DamagedStateFile } from '../../storage/state-file-error.ts';
import { listMachine, numbersBelow } from '../testing/list-machine.ts';
import type { List } from '../testing/list-machine.ts';
import { StateCopy } from './state-copy.ts';
import type { StreamingMachine, StreamingMachineTypes } from './streaming-machine.ts';

const machine = listMachine();
let root: string;
let count = 0;
const newFolder = (): string => join(root, String((count += 1)));

let warnings: string[] = [];
const serviceOf = <M extends StreamingMachineTypes>(own: StreamingMachine<M>) => ({
  machine: own,
  version: 0,
  warn: (text: string) => void warnings.push(text),
});
const create = <M extends StreamingMachineTypes>(own: StreamingMachine<M>, folder: string) =>
  StateCopy.create(serviceOf(own), folder);
const open = <M extends StreamingMachineTypes>(own: StreamingMachine<M>, folder: string, position: number) =>
  StateCopy.open(serviceOf(own), folder, position);
const batchOf = (commands: readonly unknown[], failed: number[] | null = null) => ({
  commands,
  failed,
  version: 0,
});

/** Runs and confirms a batch. Returns its outcomes, or null if the copy postpones it. */
function apply<M extends StreamingMachineTypes>(copy: StateCopy<M>, commands: readonly unknown[]) {
  const run = copy.run(batchOf(commands));
  if (run?.kind !== 'complete') return null;
  copy.confirm();
  return run.outcomes;
}

beforeEach(async () => {
  warnings = [];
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

it('a reopened state copy has exactly the commands up to the position that Raft saved, even if later ones reached the disk or were discarded', async () => {
  const steps = fc.array(fc.constantFrom('apply', 'apply', 'apply', 'save', 'beyond', 'reopen', 'discard'), {
    size: 'medium',
    maxLength: 30,
  });
  await fc.assert(
    fc.property(steps, async (all) => {
      let copy = await create(machine, newFolder());
      let model: string[] = [];
      let position = 0;
      for (const [at, step] of [...all, 'reopen'].entries()) {
        if (step === 'apply') expect(apply(copy, [String(at)])).toEqual([{ value: model.push(String(at)) }]);
        if (step === 'discard') {
          copy.run(batchOf(['uncommitted']));
          const maintenance = copy.runMaintenance(() => position);
          copy.discard();
          await Promise.all([copy.rebuild(), maintenance]);
          expect(copy.query(null)).toEqual(model);
        }
        if (step === 'save') position = await saved(copy);
        if (step === 'beyond') await Promise.all([copy.journal.flush(), copy.runMaintenance(() => position)]);
        if (step !== 'reopen') continue;
        await copy.close();
        copy = await open(machine, copy.folder, position);
        model = model.slice(0, position);
        expect(copy.query(null)).toEqual(model);
      }
      await copy.close();
    }),
    { seed: 1, numRuns: 12 },
  );
});

it('a reopened state copy neither applies nor sends to other members a command that lies beyond the position that Raft saved', async () => {
  const copy = await create(machine, newFolder());
  for (const text of ['kept', 'dropped']) apply(copy, [text]);
  await copy.journal.flush();
  await copy.close();
  const again = await open(machine, copy.folder, 1);
  expect(again.query(null)).toEqual(['kept']);
  expect(await again.journal.read(0)).toEqual({
    first: 0,
    end: 1,
    text: JSON.stringify([batchOf(['kept'], [])]),
  });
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
    const copy = await create({ ...machine, snapshot, hasFrozenItems: true }, newFolder());
    apply(copy, [`0 ${'x'.repeat(100)}`]);
    await copy.journal.flush();
    const writing = copy.runMaintenance(() => 1);
    apply(copy, ['1']);
    await writing;
    await copy.journal.flush();
    await copy.close();
    expect(copy.snapshotFor(2)?.position).toBe(1);
    expect((await open(machine, copy.folder, 2)).query(null)).toEqual(['0', '1']);
  },
);

it('postpones commands until it has read the items of an async snapshot that are not declared frozen', async () => {
  const snapshot = async function* (state: string[]) {
    for (const item of state) yield await Promise.resolve(item);
  };
  const copy = await create({ ...machine, snapshot }, newFolder());
  apply(copy, [`0 ${'x'.repeat(100)}`]);
  await copy.journal.flush();
  const writing = copy.runMaintenance(
    () => 1,
    () => apply(copy, ['1']),
  );
  expect(apply(copy, ['1'])).toBeNull();
  await writing;
  await copy.journal.flush();
  await copy.close();
  expect((await open(machine, copy.folder, 2)).query(null)).toEqual(['0', '1']);
});

it('takes a snapshot that falls due during an unconfirmed batch once that is confirmed', async () => {
  const copy = await create(machine, newFolder());
  apply(copy, [`0 ${'x'.repeat(100)}`]);
  await copy.journal.flush();
  copy.run(batchOf(['1']));
  const writing = copy.runMaintenance(
    () => 1,
    () => apply(copy, ['2']),
  );
  copy.confirm();
  await writing;
  await copy.journal.flush();
  await copy.close();
  expect(copy.snapshotFor(3)?.position).toBe(2);
  expect((await open(machine, copy.folder, 3)).query(null)).toEqual(['0', '1', '2']);
});

it('a state copy writes at most twice as many bytes of snapshots as of commands, and deletes old snapshots', async () => {
  const copy = await create(machine, newFolder());
  const snapshots = new Map<string, number>();
  for (const number of numbersBelow(64)) {
    apply(copy, [`${number} ${'x'.repeat(1000)}`]);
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
  const copy = await create(box, newFolder());
  const command = [1, 2, 3, 4];
  const seen = [command, apply(copy, [command]), copy.query(null)];
  await copy.journal.flush();
  const writing = copy.runMaintenance(() => 1);
  apply(copy, [[2]]);
  await writing;
  await copy.close();
  expect(seen).toEqual([[1, 2, 3, 4], [{ value: [1, 2, 3, 4] }], [1, 2, 3, 4]]);
  expect(copy.snapshotFor(1)?.position).toBe(1);
  expect((await open(box, copy.folder, 1)).query(null)).toEqual([1, 2, 3, 4]);
});

it.each([new Map(), { deep: [new Set()] }, NaN, Buffer.from('a'), new Date(0), 1n])(
  'warns of a snapshot with %o, which JSON cannot represent, and keeps the commands instead',
  async (item) => {
    const copy = await create<List>({ ...machine, snapshot: () => [item as never] }, newFolder());
    apply(copy, numbersBelow(20));
    await saved(copy);
    apply(copy, ['20']);
    await saved(copy);
    await copy.close();
    expect(warnings[0]).toContain('is not plain data');
    expect((await open(machine, copy.folder, 2)).query(null)).toEqual(numbersBelow(21));
  },
);

it.each([
  ['contains itself', (first: unknown[]) => first],
  ['is too deep for the stack', () => null],
])('warns of a snapshot item that %s, and ends the iteration', async (_what, innermost) => {
  const item: unknown[] = [];
  let last = item;
  for (let level = 0; level < (innermost(item) === null ? 100_000 : 2); level += 1) last.push((last = []));
  last.push(innermost(item));
  let ended = 0;
  function* items() {
    try {
      yield item as never;
    } finally {
      ended += 1;
    }
  }
  const asyncItems = async function* () {
    yield* await Promise.resolve(items());
  };
  for (const snapshot of [items, asyncItems]) {
    const copy = await create<List>({ ...machine, snapshot }, newFolder());
    apply(copy, numbersBelow(20));
    await saved(copy);
    await copy.close();
    expect((await open(machine, copy.folder, 1)).query(null)).toEqual(numbersBelow(20));
  }
  expect(warnings).toEqual(Array(2).fill(expect.stringContaining('Nothing is lost')));
  expect(ended).toBe(2);
});

it('says that a command was applied if its apply is async, so that its result is not plain data', async () => {
  const copy = await create({ ...machine, apply: () => Promise.resolve(1) as never }, newFolder());
  expect(apply(copy, ['a'])).toEqual([
    {
      error: expect.stringMatching(/^the command was applied.* Promise is not plain data/) as string,
      isApplied: true,
    },
  ]);
});

it.each([
  [() => [], 'has to read all of its items'],
  [(items: AsyncIterable<string>) => machine.restore(items).then(() => undefined), 'has to return the state'],
  [() => Promise.reject(new Error('broken')), 'broken'],
])('reports what is wrong with a faulty restore function', async (restore, why) => {
  const created = create({ ...machine, restore: restore as never }, newFolder());
  await expect(created).rejects.toThrow(new RegExp(`^restore\\(\\) has failed .*${why}`));
});

it("a state copy refuses to open a file with a changed byte or a truncated end, even if the machine's restore function catches the error", async () => {
  const copy = await create(machine, newFolder());
  apply(copy, numbersBelow(20));
  await saved(copy);
  apply(copy, ['20']);
  await saved(copy);
  await copy.close();
  const careless = {
    ...machine,
    restore: (items: AsyncIterable<string>) => machine.restore(items).catch(() => []),
  };
  await open(careless, copy.folder, 2);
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
      await expect(open(careless, copy.folder, 2)).rejects.toThrow(DamagedStateFile);
      await writeFile(path, content);
    }),
    { seed: 1, numRuns: 60 },
  );
});
