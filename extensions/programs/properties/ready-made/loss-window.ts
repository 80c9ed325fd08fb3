import { durationOfMicros } from '../../../../sim/format/text/number-format.ts';
import { SECOND } from '../../../../sim/index.ts';
import type { Fault, Micros, Monitor, NodeIndex, ProcessTypes, WorldView } from '../../../../sim/index.ts';
import { WRITE_BACK_MICROS } from '../../os/disk/disk.ts';
import type { SyncNote } from '../../os/disk/files.ts';
import type { LostNote } from '../../os/disk/power-loss/lost-files.ts';
import { runsAfter } from '../../runtime/termination.ts';

/** The age from which the kernel has certainly written data back. */
const WRITTEN_BACK: Micros = WRITE_BACK_MICROS[1];

/** The share by which a write may be older than a window, because timers fire late and clocks drift. */
const TOLERANCE = 0.1;

/** The faults that keep a periodic sync from completing. */
const DISK_FAULTS: ReadonlySet<Fault['kind']> = new Set(['diskSlow', 'diskFull', 'syncError']);

const KILL_HINT = "faults: ['kill']";

/** The time for which a node has been unable to save its data. */
interface Stalls {
  /** The time in pauses, during which the kernel writes nothing back. */
  readonly paused: Micros;
  /** The time in which no new sync could complete. It includes the pauses. */
  readonly blocked: Micros;
}

const NO_STALLS: Stalls = { paused: 0, blocked: 0 };

/** A moment of a run. */
export interface Moment {
  readonly now: Micros;
  /** The stalls so far, by the name of the node. */
  readonly stalls: ReadonlyMap<string, Stalls>;
  /** The event in which the last completed sync began, or -1. */
  readonly syncedFrom: number;
}

/** A write, as far as its loss is concerned. */
export interface AcknowledgedWrite {
  readonly requestEvent: number;
  readonly acknowledged: Moment;
}

/** The end of a program, or a power loss that has taken changes of files. */
interface Interruption extends Moment {
  readonly kind: 'exit' | 'power loss';
  readonly node: string;
  readonly event: number;
  /** The age up to which it may take an acknowledged write, or null if it may take none. */
  readonly window: Micros | null;
}

/** What a report says about a lost write. */
export interface LossDescription {
  /** Continues the sentence that the write was acknowledged. */
  readonly when: string;
  readonly cause?: string;
  readonly remedy?: string;
}

/**
 * Decides which acknowledged writes a store may lose. With a stated window, those are the writes just before any
 * interruption. Without one, a store that has never synced may lose in a power loss what the kernel has not yet written.
 */
export class LossWindow implements Monitor<ProcessTypes> {
  private readonly view: WorldView<ProcessTypes>;
  private readonly stated: Micros | null;
  private readonly interruptions: Interruption[] = [];
  private readonly stoppedAt = new Map<NodeIndex, Moment>();
  private readonly paused = new Set<string>();
  /** The disk faults in progress, with their nodes. */
  private readonly diskFaults = new Map<Fault, string>();
  /** The number of each node's syncs that are in progress. */
  private readonly syncing = new Map<NodeIndex, number>();
  /** The event in which each node has begun its latest sync. */
  private readonly syncBegan = new Map<NodeIndex, number>();
  private last: Moment = { now: 0, stalls: new Map(), syncedFrom: -1 };
  private hasSynced = false;
  /** False once a power loss shows that the run names no disk model. Its stored verdict and texts must not change. */
  private hasDiskModel = true;

  constructor(view: WorldView<ProcessTypes>, stated: Micros | null) {
    this.view = view;
    this.stated = stated;
  }

  /** The current moment. Every change of `paused`, `diskFaults` or `syncing` is preceded by a call. */
  mark(): Moment {
    const { view, last } = this;
    const elapsed = view.now - last.now;
    const syncing = Array.from(this.syncing.keys(), (node) => view.name(node));
    const stalls = new Map(last.stalls);
    for (const node of new Set([...this.paused, ...this.diskFaults.values(), ...syncing])) {
      const { paused, blocked } = stalls.get(node) ?? NO_STALLS;
      stalls.set(node, {
        paused: paused + (this.paused.has(node) ? elapsed : 0),
        blocked: blocked + elapsed,
      });
    }
    return (this.last = { ...last, now: view.now, stalls });
  }

  onFault(fault: Fault, ended: boolean): void {
    this.mark();
    // A longer pause replaces an earlier one, whose end is not reported.
    if (fault.kind === 'pause') this.paused[ended ? 'delete' : 'add'](fault.node);
    if (ended) this.diskFaults.delete(fault);
    else if (DISK_FAULTS.has(fault.kind) && 'node' in fault) this.diskFaults.set(fault, fault.node);
  }

  onStop(node: NodeIndex): void {
    this.stoppedAt.set(node, this.interrupt(node));
    this.paused.delete(this.view.name(node));
  }

  onNote(node: NodeIndex, observed: unknown): void {
    const note = observed as SyncNote | LostNote | null;
    if (runsAfter(note) === false) this.interrupt(node);
    else if (note?.kind === 'lost') this.recordLoss(node, note);
    else if (note?.kind === 'fsync' || note?.kind === 'fsync-done' || note?.kind === 'fsync-failed') {
      this.mark();
      this.hasSynced = true;
      if (note.kind === 'fsync') this.syncBegan.set(node, this.view.events);
      if (note.kind === 'fsync-done')
        this.last = { ...this.last, syncedFrom: this.syncBegan.get(node) ?? -1 };
      const open = (this.syncing.get(node) ?? 0) + (note.kind === 'fsync' ? 1 : -1);
      if (open > 0) this.syncing.set(node, open);
      else this.syncing.delete(node);
    }
  }

  /** Describes why a write may be lost, as in `400 ms before a power loss`, with that age. Null if it must be kept. */
  excuseOf(write: AcknowledgedWrite): { readonly age: Micros; readonly when: string } | null {
    const stall = this.stated === null ? 'paused' : 'blocked';
    const excusing = this.after(write).filter((each) => {
      const workingTime = ({ now, stalls }: Moment): Micros => now - (stalls.get(each.node)?.[stall] ?? 0);
      const age = workingTime(each) - workingTime(write.acknowledged);
      return each.window !== null && age <= each.window * (1 + TOLERANCE);
    });
    const found = excusing.find(({ kind }) => kind === 'power loss') ?? excusing[0];
    return found === undefined ? null : { age: ageAt(found, write), when: formatAge(found, write) };
  }

  /** Describes the loss of a write that must be kept. */
  describe(write: AcknowledgedWrite): LossDescription {
    const later = this.after(write);
    const loss = later.find(({ kind }) => kind === 'power loss');
    if (!this.hasDiskModel) {
      const remedy = `If the program promises nothing about power loss, kill only its process: ${KILL_HINT}.`;
      return {
        when: '',
        ...(this.interruptions.some(({ kind, window }) => kind === 'power loss' && window === null) && {
          remedy,
        }),
      };
    }
    const first = loss ?? later[0];
    if (first === undefined) return { when: '' };
    const age = ageAt(first, write);
    const option = `mayLose: '${Math.max(1, Math.ceil(age / SECOND))}s'`;
    if (loss === undefined) {
      const remedy = `It was acknowledged ${formatAge(first, write)}. If the store saves only periodically, state what it may lose, as with ${option}.`;
      return { when: '', ...(age <= WRITTEN_BACK && { remedy }) };
    }
    const when = ` ${formatAge(loss, write)}`;
    if (age <= WRITTEN_BACK && write.acknowledged.syncedFrom >= write.requestEvent)
      return {
        when,
        remedy: `The store synced during this write, so look for data that its syncs miss. Only a periodic sync justifies ${option}.`,
      };
    if (age <= WRITTEN_BACK)
      return {
        when,
        remedy: `If the store syncs only periodically, state what it may lose, as with ${option}. To test it without power loss, use ${KILL_HINT}.`,
      };
    return {
      when,
      cause: 'an old write',
      remedy: `Data of this age is lost if a file is rewritten, or replaced by one that is not synced. To test without power loss, use ${KILL_HINT}.`,
    };
  }

  /** The hint for a job that a power loss may have taken before the kernel wrote it back. Undefined if there was none. */
  hintForJob(write: AcknowledgedWrite): string | undefined {
    const loss = this.after(write).find(({ kind }) => kind === 'power loss');
    if (loss === undefined || ageAt(loss, write) > WRITTEN_BACK) return undefined;
    return `It was acknowledged ${formatAge(loss, write)}. If the queue syncs only periodically, test it without power loss: ${KILL_HINT}.`;
  }

  private after({ requestEvent }: AcknowledgedWrite): readonly Interruption[] {
    return this.interruptions.filter(({ event }) => event >= requestEvent);
  }

  private interrupt(node: NodeIndex): Moment {
    const moment = this.mark();
    this.syncing.delete(node);
    this.interruptions.push({
      ...moment,
      kind: 'exit',
      node: this.view.name(node),
      event: this.view.events,
      window: this.stated,
    });
    return moment;
  }

  /** The note comes when the machine boots again. */
  private recordLoss(node: NodeIndex, note: LostNote): void {
    this.hasDiskModel = 'fileSystems' in note;
    const unsynced = this.hasDiskModel ? WRITTEN_BACK : Infinity;
    const window = this.stated ?? (this.hasSynced ? null : unsynced);
    const moment = this.stoppedAt.get(node) ?? this.mark();
    this.interruptions.push({
      ...moment,
      kind: 'power loss',
      node: this.view.name(node),
      event: this.view.events,
      window,
    });
  }
}

function ageAt({ now }: Interruption, { acknowledged }: AcknowledgedWrite): Micros {
  return Math.max(0, now - acknowledged.now);
}

function formatAge(interruption: Interruption, write: AcknowledgedWrite): string {
  return `${durationOfMicros(ageAt(interruption, write))} before ${interruption.kind === 'exit' ? 'a crash' : 'a power loss'}`;
}
