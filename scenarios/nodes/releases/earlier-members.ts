import type { ControllerState } from '../../../core/controller/index.ts';
import type { Disk, NodeSpec, Outbox, Process, System } from '../../../sim/index.ts';
import { missing } from '../../../sim/primitives/values/missing.ts';
import { digestOfAnyVersion } from '../raft-cluster/digest.ts';
import type { ClusterLayout } from '../raft-cluster/system.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import { movesOf, withMoves } from './moved-fields.ts';
import { earlierOf, standFor } from './own-version.ts';
import { release as current } from './release.ts';
import type { ClusterRelease } from './release.ts';

type Durable = ClusterTypes['Durable'];

/** The disks as an earlier version has written them, by the form in which the checks see them. */
const writtenDisks = new WeakMap<Durable, Durable>();

/**
 * Returns a cluster whose members start with the processes and disks of an earlier commit. An upgrade gives one its process
 * of `cluster`, or with `staysEarlier` only restarts it.
 */
export function withEarlierMembers(
  cluster: System<ClusterTypes>,
  layout: ClusterLayout,
  release: ClusterRelease,
  staysEarlier: boolean,
): System<ClusterTypes> {
  const earlierNodes = release.nodes({ ...layout, outsiders: [] });
  const moves = movesOf(release.fields, current.fields, 'disk');
  const shownDisk = (written: Durable): Durable => {
    const shown = withMoves(written, moves);
    writtenDisks.set(shown, written);
    return shown;
  };
  const nodes = cluster.nodes.map((node, index): NodeSpec<ClusterTypes> => {
    if (node.group !== 'member') return node;
    const { process, disk } = earlierNodes[index] ?? missing('member of the earlier commit');
    const earlier = withWrittenDisk(shownProcess(process, release, shownDisk));
    return {
      ...node,
      process: earlier,
      next: staysEarlier ? earlier : withWrittenDisk(node.process),
      disk: mapDisk(disk, shownDisk),
    };
  });
  return {
    ...cluster,
    nodes,
    messageKinds: [...cluster.messageKinds, 'unknown to the current version'],
    digestOf: digestOfAnyVersion,
  };
}

/** Wraps an earlier process, so that its states and disks show the fields that checks read in their current places. */
function shownProcess(
  process: Process<ClusterTypes>,
  release: ClusterRelease,
  shownDisk: (written: Durable) => Durable,
): Process<ClusterTypes> {
  const moves = movesOf(release.fields, current.fields, 'state');
  const shown = (state: ControllerState): ControllerState =>
    standFor(withMoves(state, moves), { release, process, state });
  const saving = (out: Outbox<ClusterTypes>): Outbox<ClusterTypes> => ({
    send: (to, message) => out.send(to, message),
    save: (durable) => out.save(shownDisk(durable)),
    setTimer: (...timer) => out.setTimer(...timer),
    clearTimer: (timer) => out.clearTimer(timer),
    respond: (id, body) => out.respond(id, body),
    note: (note) => out.note(note),
    halt: (reason) => out.halt(reason),
  });
  return {
    timers: process.timers,
    start: (self, disk, incarnation, now, out) =>
      shown(process.start(self, disk, incarnation, now, saving(out)) as ControllerState),
    step(before, input, now, out) {
      const { state } = earlierOf(before) ?? missing('state of the earlier commit');
      const after = process.step(state, input, now, saving(out)) as ControllerState;
      return after === state ? before : shown(after);
    },
  };
}

/** Wraps a process, so that it starts from a disk exactly as that was written. */
function withWrittenDisk(process: Process<ClusterTypes>): Process<ClusterTypes> {
  const written = (shown: Durable): Durable => writtenDisks.get(shown) ?? shown;
  return {
    timers: process.timers,
    start: (self, disk, ...rest) => process.start(self, mapDisk(disk, written), ...rest),
    step: (...given) => process.step(...given),
  };
}

function mapDisk(disk: Disk<ClusterTypes>, map: (durable: Durable) => Durable): Disk<ClusterTypes> {
  return disk.kind === 'durable' ? { ...disk, durable: map(disk.durable) } : disk;
}
