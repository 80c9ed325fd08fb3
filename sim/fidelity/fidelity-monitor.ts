import { MILLISECOND } from '../clock/micros.ts';
import type { Micros } from '../clock/micros.ts';
import type { ArmableFault, Fault, StrikePoint } from '../plan/fault-plan.ts';
import type { Disk, NodeIndex, ProcessTypes } from '../process/process.ts';
import type { WorldProfile } from '../world/spec/system.ts';
import type { WorldView } from '../property/world-view.ts';
import type { Monitor, Reporter } from '../property/property.ts';
import type { Mismatch } from './mismatch.ts';
import { DuplicateTracker } from './duplicate-tracker.ts';
import { FaultTracker, actsOn } from './fault-tracker.ts';
import type { FaultOn } from './fault-tracker.ts';
import { isFree, outputOf, stepOf } from './idle-node.ts';
import { LinkRecords } from './link-records.ts';
import { LossTracker } from './loss-tracker.ts';
import { NodeRecord } from './node-record.ts';
import { wrongPassage } from './passage.ts';

/** How many events are counted before they are reported as exercised. */
const BATCH = 1024;

/** A node's clock is looked at no more often than this. */
const CLOCK_LOOK: Micros = 10 * MILLISECOND;

/** Holds what happens against the profile and the faults, with books of its own. */
export class FidelityMonitor<T extends ProcessTypes> implements Monitor<T> {
  private readonly profile: WorldProfile;
  private readonly view: WorldView<T>;
  private readonly report: Reporter;
  private readonly property: string;
  private readonly faultTracker: FaultTracker;
  /** Links deliver in the order of sending. */
  private readonly keepsOrder: boolean;
  private readonly duplicates = new DuplicateTracker();
  private readonly losses = new LossTracker();
  private readonly nodes: NodeRecord<T>[] = [];
  private readonly links: LinkRecords;
  private readonly byName = new Map<string, NodeRecord<T>>();
  private recovered = false;
  private unreported = 0;

  constructor(profile: WorldProfile, view: WorldView<T>, report: Reporter, property: string) {
    this.profile = profile;
    this.view = view;
    this.report = report;
    this.property = property;
    this.keepsOrder = profile.network.order === 'fifo';
    this.faultTracker = new FaultTracker(
      (node) => view.name(node),
      (node) => view.isMember(node),
    );
    this.links = new LinkRecords(profile.network, view);
    for (let index = 0; index < view.nodeCount; index += 1) {
      const node = new NodeRecord<T>(index, profile.disk.latency, profile.clocks.driftPpm);
      this.nodes.push(node);
      this.byName.set(view.name(index), node);
    }
  }

  onSend(from: NodeIndex, to: NodeIndex): void {
    this.leaves(from, 'a message');
    const link = this.links.between(from, to);
    this.losses.sent(link);
    this.judge(from, this.duplicates.sent(link, this.view.now, this.node(to).stoppedAt));
    this.acts(from, 'send');
  }

  onLost(from: NodeIndex, to: NodeIndex): void {
    this.judge(from, this.losses.lost(this.links.between(from, to)), to);
  }

  onDeliver(from: NodeIndex, to: NodeIndex, _payload: unknown, sentAt: Micros): void {
    this.unreported += 1;
    if (this.unreported === BATCH) this.flush();
    this.takesInput(to);
    this.travelled(from, to, sentAt);
  }

  onRequest(node: NodeIndex, _id: number, _body: T['Request'], origin: NodeIndex, sentAt: Micros): void {
    this.takesInput(node);
    if (origin >= 0) this.travelled(origin, node, sentAt);
  }

  onStep(node: NodeIndex): void {
    this.takesInput(node);
    const record = this.node(node);
    const { now } = this.view;
    if (now < record.clockDueAt) return;
    record.clockDueAt = now + CLOCK_LOOK;
    const mismatch = record.judgeClock(now, this.view.localClock(node));
    if (mismatch !== null) {
      this.fail(node, 'A clock left its bounds.', `a rate within ${record.maxPpm} ppm`, mismatch);
    }
  }

  onSaving(node: NodeIndex): void {
    this.leaves(node, 'a save');
    this.acts(node, 'save');
    const record = this.node(node);
    this.judge(node, record.disk.begins());
    record.beginSave(this.view.now);
  }

  onDurable(node: NodeIndex, before: T['Durable'] | undefined, after: T['Durable']): void {
    const record = this.node(node);
    this.judge(node, record.disk.replaced(before, after));
    this.acts(node, 'saved');
    const mismatch = record.endSave(this.view.now);
    if (mismatch !== null) {
      const expected = 'the save in progress, in its time';
      this.fail(node, 'A save became durable that should not have.', expected, mismatch);
    }
  }

  onRespond(node: NodeIndex): void {
    this.leaves(node, 'a response');
  }

  onNote(node: NodeIndex): void {
    this.leaves(node, 'a note');
  }

  onTimerSet(node: NodeIndex, timer: number, min: Micros, max: Micros): void {
    const record = this.node(node);
    const waited = record.freedJustNow(this.view.now);
    this.judge(node, record.timers.sets(timer, this.view.localClock(node), min, max, waited));
  }

  onTimerClear(node: NodeIndex, timer: number): void {
    this.node(node).timers.clears(timer);
  }

  onTimer(node: NodeIndex, timer: number): void {
    this.takesInput(node);
    const record = this.node(node);
    const waited = record.freedJustNow(this.view.now);
    this.judge(node, record.timers.fires(timer, this.view.localClock(node), waited));
  }

  onArmed(fault: ArmableFault): void {
    this.named(fault.node)?.armed.arm(fault);
  }

  onStart(node: NodeIndex, disk: Disk<T>): void {
    const record = this.node(node);
    this.judge(node, record.disk.found(disk));
    if (record.up) this.fail(node, 'A node was started that was running.', 'it to be down', 'it was up');
    record.start();
  }

  onStop(node: NodeIndex, reason: string | null): void {
    const record = this.node(node);
    this.judge(node, record.disk.stopped(reason));
    record.stop(this.view.now);
    this.flush();
  }

  onFault(fault: Fault, ended: boolean): void {
    const { now } = this.view;
    if (ended) this.faultTracker.end(fault);
    else this.faultTracker.strike(fault, now);
    if (actsOn(fault, 'node')) this.followNodeFault(fault, ended);
    else if ('when' in fault && !ended) this.armedStruck(fault);
    this.refresh();
  }

  onConditions(): void {
    const { now } = this.view;
    if (!this.recovered && now >= this.view.recoveryFrom) {
      this.recovered = true;
      this.faultTracker.clear();
      for (const node of this.nodes) node.armed.disarm();
      this.allWell();
      this.refresh();
    } else if (this.faultTracker.flapping) {
      this.refresh();
    }
    const overdue = this.faultTracker.overdue(now);
    if (overdue !== null) {
      this.fail(
        null,
        'A fault lasted longer than its duration.',
        'its end after its time',
        JSON.stringify(overdue),
      );
    }
  }

  onEnd(): void {
    this.flush();
    this.judge(null, this.losses.judge());
    this.judge(null, this.duplicates.judge());
  }

  private leaves(node: NodeIndex, what: string): void {
    const record = this.node(node);
    if (!isFree(record, this.view.now)) this.judge(node, outputOf(record, what));
  }

  /** A node does what a fault may wait for. Once chaos is over none does. */
  private acts(node: NodeIndex, on: StrikePoint['on']): void {
    if (!this.recovered && this.view.now < this.view.recoveryFrom) {
      this.judge(node, this.node(node).armed.did(on));
    }
  }

  private followNodeFault(fault: FaultOn<'node'>, ended: boolean): void {
    switch (fault.kind) {
      case 'pause':
        return this.paused(fault, ended);
      case 'drift':
        return this.named(fault.node)?.setDrift(fault.ppm);
      case 'crash':
      case 'diskWipe':
      case 'diskCorrupt':
        return this.crashedByFault(fault);
      case 'heal':
        return fault.target === 'all' ? this.allWell() : undefined;
      case 'start':
      case 'restart':
        // The start of the node is an event of its own.
        return;
      default:
        fault satisfies never;
    }
  }

  /** A node sleeps, or wakes; in a suspended machine its clock stands still meanwhile. */
  private paused(fault: Fault & { readonly kind: 'pause' }, ended: boolean): void {
    const record = this.named(fault.node);
    const { now } = this.view;
    if (ended) record?.wake(now);
    else record?.pause(now, now + fault.for, fault.clock === 'stopped');
  }

  /** A fault has brought a node down. */
  private crashedByFault(fault: Fault & { readonly kind: 'crash' | 'diskWipe' | 'diskCorrupt' }): void {
    const record = this.named(fault.node);
    if (record === undefined) return;
    const { node, up, disk, armed } = record;
    if (fault.kind === 'crash') this.judge(node, armed.struck(fault));
    else this.judge(node, disk.destroyed(fault.kind === 'diskWipe' ? 'blank' : 'corrupt', up));
  }

  private armedStruck(fault: ArmableFault): void {
    const record = this.named(fault.node);
    if (record !== undefined) this.judge(record.node, record.armed.struck(fault));
  }

  private takesInput(node: NodeIndex): void {
    const record = this.node(node);
    if (!isFree(record, this.view.now)) this.judge(node, stepOf(record, this.view.now));
  }

  private travelled(from: NodeIndex, to: NodeIndex, sentAt: Micros): void {
    const { now } = this.view;
    const link = this.links.between(from, to);
    const took = now - sentAt;
    const usual = sentAt > link.quietSince && took >= link.min && took <= link.max && !this.keepsOrder;
    if (usual && sentAt !== link.followed.sentAt) return;
    this.judge(from, this.duplicates.delivered(link, sentAt), to);
    if (usual) return;
    const passage = {
      sentAt,
      now,
      waited: this.node(to).freedJustNow(now),
      queued: this.profile.network.bandwidth !== undefined,
      keepsOrder: this.keepsOrder,
    };
    this.judge(from, wrongPassage(link, passage), to);
    link.lastSentAt = Math.max(link.lastSentAt, sentAt);
  }

  private allWell(): void {
    for (const node of this.nodes) node.heal(this.view.now);
  }

  /** Works out anew what the faults in force mean. */
  private refresh(): void {
    const { now } = this.view;
    this.links.refresh(this.faultTracker, now);
    for (const node of this.nodes) {
      node.usualDisk();
      node.disk.setFull(false);
    }
    for (const fault of this.faultTracker.inForce()) {
      if (!actsOn(fault, 'disk')) continue;
      if (fault.kind === 'diskSlow') this.named(fault.node)?.slowDisk(fault.latency);
      else if (fault.kind === 'diskFull') this.named(fault.node)?.disk.setFull(true);
      else fault satisfies never;
    }
    for (const node of this.nodes) node.refreshSave(now);
  }

  private flush(): void {
    if (this.unreported > 0) this.report.exercise(this.property, this.unreported);
    this.unreported = 0;
  }

  private node(node: NodeIndex): NodeRecord<T> {
    const record = this.nodes[node];
    if (record === undefined) throw new Error(`there is no node ${node}`);
    return record;
  }

  private named(name: string): NodeRecord<T> | undefined {
    return this.byName.get(name);
  }

  private judge(node: NodeIndex | null, mismatch: Mismatch | null, other?: NodeIndex): void {
    if (mismatch !== null) this.fail(node, mismatch.message, mismatch.expected, mismatch.seen, other);
  }

  private fail(
    node: NodeIndex | null,
    message: string,
    expected: string,
    seen: string,
    other?: NodeIndex,
  ): void {
    this.flush();
    const others = other === undefined ? [] : [other];
    this.report.violate(this.property, { node, others, message, expected, seen });
  }
}
