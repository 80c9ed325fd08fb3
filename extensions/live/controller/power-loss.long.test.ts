import { describe, expect, it } from 'vitest';
import type { DiskImage } from '../../programs/os/disk/journal.ts';
import { FILE_SYSTEMS, afterPowerLoss } from '../../programs/os/disk/power-loss/disk-models.ts';
import type { Volume } from '../../programs/os/disk/volume.ts';
import { loadPrograms } from '../../programs/runtime/load-programs.ts';
import { program } from '../../programs/runtime/program.ts';
import { ProgramDriver } from '../../programs/runtime/settle.ts';
import { SECOND, always, createWorld, defineSystem, streams } from '../../../sim/index.ts';
import type { TimedFault } from '../../../sim/index.ts';
import { readState } from '../storage/state-format.ts';
import { durableChanges } from './durable-changes.ts';
import { lastIndexOf } from './testing/member-images.ts';

const CUTS = 10_000;
const FORMAT = { path: 'controller.state', owner: 'ctrl1', changes: durableChanges };

/** A snapshot, taken after one simulation event, of a program that repeatedly saves its state. */
interface Moment {
  readonly disk: DiskImage;
  /** The number of times the program has been started. */
  readonly starts: number;
  /** The last log index that the program found on disk at its start, or 0 if there was none. */
  readonly found: number;
  /** The last log index that the program has acknowledged since its start. */
  readonly acknowledged: number;
}

/** Runs the program, and returns a snapshot of it after each event. */
async function momentsOf(
  seed: number,
  writes: number,
  faults: readonly TimedFault[] = [],
): Promise<readonly Moment[]> {
  const writer = program('./testing/image-writer.ts', {
    env: { WRITES: String(writes) },
    state: ({ indexes }: { indexes: object }) => indexes,
  });
  const system = defineSystem({
    nodes: { writer },
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
  });
  await loadPrograms(system);
  const input = system.generate(seed, 5 * SECOND);
  const world = createWorld(system.build({ ...input, plan: { ...input.plan, faults } }));
  const settling = new ProgramDriver(world);
  const moments: Moment[] = [];
  while (world.unsettled || world.step()) {
    if (world.unsettled) await settling.advance(0);
    const indexes = (world.view.state(0) ?? {}) as Partial<Pick<Moment, 'found' | 'acknowledged'>>;
    const disk = world.view.durable(0) as DiskImage | undefined;
    if (disk === undefined) continue;
    moments.push({ disk, starts: world.view.starts(0), found: 0, acknowledged: 0, ...indexes });
  }
  settling.end();
  expect(world.result().violation).toBeNull();
  return moments;
}

/** Returns the content of the state file on a disk, or null if there is none. */
function stateOn(volume: Volume): Buffer | null {
  let node = volume.nodes.get(volume.root.id);
  for (const name of ['data', 'of', 'ctrl1', 'controller.state'])
    node = node?.kind === 'folder' ? volume.nodes.get(node.entries.get(name) ?? 0) : undefined;
  return node?.kind === 'file' ? node.data.subarray(0, node.size) : null;
}

describe('the state file of a controller', () => {
  it.each(['posix', ...FILE_SYSTEMS] as const)(
    'opens with every acknowledged save after a power loss at any moment on %s',
    async (rules) => {
      const moments = await momentsOf(1, 300);
      const random = streams('power').stream('loss');
      const lost: string[] = [];
      let torn = 0;
      for (let cut = 0; cut < CUTS; cut += 1) {
        const { disk, acknowledged } = random.pick(moments);
        const content = stateOn(afterPowerLoss(disk, rules, random));
        const state = content === null ? null : readState(content, FORMAT);
        const last = state === null ? 0 : lastIndexOf(state.image);
        if (last < acknowledged) lost.push(`${last} of ${acknowledged}`);
        if (state !== null && state.size < (content?.length ?? 0)) torn += 1;
      }
      expect(lost).toEqual([]);
      expect(moments.at(-1)?.acknowledged).toBeGreaterThan(300);
      // The file systems allow a part of what POSIX does, and btrfs rarely tears a small record.
      if (rules === 'posix') expect(torn).toBeGreaterThan(100);
    },
  );

  it('keeps what a restart has found after a kill, although its save never completed', async () => {
    const faults = Array.from({ length: 40 }, (_, kill): TimedFault => {
      return {
        at: ((kill + 1) * SECOND) / 10,
        fault: { kind: 'crash', node: 'writer', signal: 'SIGKILL', stays: 'down', for: 1000 },
      };
    });
    const random = streams('power').stream('loss');
    for (let seed = 1; seed <= 5; seed += 1) {
      // A follower acknowledges the entries that it has found, without saving them again.
      const moments = await momentsOf(seed, 1000, faults);
      const resumed = moments.filter(({ found, acknowledged }) => found > acknowledged);
      expect(resumed.length).toBeGreaterThan(20);
      const lost = resumed.filter(({ disk, found }) => {
        const content = stateOn(afterPowerLoss(disk, 'posix', random));
        return content === null || lastIndexOf(readState(content, FORMAT).image) < found;
      });
      expect(lost.map(({ found }) => found)).toEqual([]);
    }
  });

  it('can be reopened and extended after each of many power losses', async () => {
    const faults = Array.from({ length: 40 }, (_, crash): TimedFault => {
      return {
        at: Math.floor(((crash + 1) * SECOND) / 10),
        fault: { kind: 'crash', node: 'writer', for: 1000 },
      };
    });
    for (let seed = 1; seed <= 5; seed += 1) {
      /** For each start, the indexes that the program found and finally acknowledged. */
      const starts = new Map<number, Moment>();
      for (const moment of await momentsOf(seed, 1000, faults)) starts.set(moment.starts, moment);
      expect(starts.size).toBeGreaterThan(20);
      let done = 0;
      for (const { found, acknowledged } of starts.values()) {
        // A process that crashed soon after its start has acknowledged nothing.
        if (acknowledged === 0) continue;
        expect(found).toBeGreaterThanOrEqual(done);
        done = acknowledged;
      }
      expect(done).toBeGreaterThan(300);
    }
  });
});
