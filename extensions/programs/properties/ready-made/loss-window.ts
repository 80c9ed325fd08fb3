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

/** A moment of a run. */
export interface Moment {
  readonly now: Micros;
  /** The time so far in which no new sync could complete, by the name of the node. */
  readonly stalls: ReadonlyMap<string, Micros>;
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
 * interruption. Without one, it may lose none.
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
    for (const node of new Set([...this.paused, ...this.diskFaults.values(), ...syncing]))
      stalls.set(node, (stalls.get(node) ?? 0) + elapsed);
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
    else if (note?.kind === 'lost') this.recordLoss(node);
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

  /** Whether the stated window allows the loss of a write. */
  mayLose(write: AcknowledgedWrite): boolean {
    const { stated } = this;
    if (stated === null) return false;
    return this.after(write).some((each) => {
      const workingTime = ({ now, stalls }: Moment): Micros => now - (stalls.get(each.node) ?? 0);
      return workingTime(each) - workingTime(write.acknowledged) <= stated * (1 + TOLERANCE);
    });
  }

  /** Describes the loss of a write that must be kept. */
  describe(write: AcknowledgedWrite): LossDescription {
    const later = this.after(write);
    const loss = later.find(({ kind }) => kind === 'power loss');
    const first = loss ?? later[0];
    if (first === undefined) return { when: '' };
    const age = ageAt(first, write);
    const option = `mayLose: '${Math.max(1, Math.ceil(age / SECOND))}s'`;
    if (loss === undefined) {
      const remedy = `It was acknowledged ${formatAge(first, write)}. If the store saves only periodically, state what it may lose, as with ${option}.`;
      return { when: '', ...(age <= WRITTEN_BACK && { remedy }) };
    }
    const when = ` ${formatAge(loss, write)}`;
    if (age <= WRITTEN_BACK && !this.hasSynced)
      return {
        when,
        remedy: `The store never syncs. Sync each write before its response, or state what a power loss may take, as with mayLose: '${WRITTEN_BACK / SECOND}s'.`,
      };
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
    });
    return moment;
  }

  /** The note comes when the machine boots again. */
  private recordLoss(node: NodeIndex): void {
    const moment = this.stoppedAt.get(node) ?? this.mark();
    this.interruptions.push({
      ...moment,
      kind: 'power loss',
      node: this.view.name(node),
      event: this.view.events,
    });
  }
}

function ageAt({ now }: Interruption, { acknowledged }: AcknowledgedWrite): Micros {
  return Math.max(0, now - acknowledged.now);
}

function formatAge(interruption: Interruption, write: AcknowledgedWrite): string {
  return `${durationOfMicros(ageAt(interruption, write))} before ${interruption.kind === 'exit' ? 'a crash' : 'a power loss'}`;
}
