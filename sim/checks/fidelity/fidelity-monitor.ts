import { MILLISECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { ArmableFault, Fault, FaultTrigger } from '../../primitives/plan/fault-plan.ts';
import type { Disk, NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { WorldProfile } from '../../world/spec/system.ts';
import type { WorldView } from '../property/world-view.ts';
import type { Monitor, Reporter } from '../property/property.ts';
import type { Mismatch } from './mismatch.ts';
import { DuplicateTracker } from './duplicate-tracker.ts';
import { FaultTracker, actsOn } from './fault-tracker.ts';
import type { FaultOn } from './fault-tracker.ts';
import { isFree, illegalOutputMismatch, illegalStepMismatch } from './idle-node.ts';
import { LinkRecords } from './link-records.ts';
import { LossTracker } from './loss-tracker.ts';
import { NodeRecord } from './node-record.ts';
import { checkLinkDelivery } from './delivery.ts';

/**
 * The number of checked deliveries that the monitor counts before it reports them, in one call, as checks of
 * the `world-fidelity` property.
 */
const EXERCISE_BATCH_SIZE = 1024;

/** The minimum interval between two checks of a node's clock. */
const CLOCK_CHECK_INTERVAL: Micros = 10 * MILLISECOND;

/**
 * Checks the simulator itself: compares every event with the world profile and the active faults, using its
 * own independent model of links, disks, clocks and timers.
 */
export class FidelityMonitor<T extends ProcessTypes> implements Monitor<T> {
  private readonly profile: WorldProfile;
  private readonly view: WorldView<T>;
  private readonly report: Reporter;
  private readonly property: string;
  private readonly faultTracker: FaultTracker;
  /** Whether links deliver messages in FIFO order. */
  private readonly keepsOrder: boolean;
  private readonly duplicates = new DuplicateTracker();
  private readonly losses = new LossTracker();
  private readonly nodes: NodeRecord<T>[] = [];
  private readonly links: LinkRecords;
  private readonly byName = new Map<string, NodeRecord<T>>();
  /** Whether `onConditions` has seen the recovery begin, and has ended all faults in the model. */
  private isRecovering = false;
  /** The number of deliveries that `flush` has not yet reported as checks. */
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
    if (!this.node(from).isKilled || this.view.isMember(to)) this.checkOutput(from, 'a message');
    const link = this.links.between(from, to);
    this.losses.onSend(link);
    this.reportIfMismatch(from, this.duplicates.onSend(link, this.view.now, this.node(to).stoppedAt));
    this.countTrigger(from, 'send');
  }

  onLost(from: NodeIndex, to: NodeIndex): void {
    this.reportIfMismatch(from, this.losses.onLost(this.links.between(from, to)), to);
  }

  onDeliver(from: NodeIndex, to: NodeIndex, _payload: unknown, sentAt: Micros): void {
    this.unreported += 1;
    if (this.unreported === EXERCISE_BATCH_SIZE) this.flush();
    this.checkInput(to);
    this.checkDelivery(from, to, sentAt);
  }

  onRequest(node: NodeIndex, _id: number, _body: T['Request'], origin: NodeIndex, sentAt: Micros): void {
    this.checkInput(node);
    if (origin >= 0) this.checkDelivery(origin, node, sentAt);
    else this.node(node).inputSince = -1;
  }

  onStep(node: NodeIndex): void {
    this.checkInput(node);
    const record = this.node(node);
    const { now } = this.view;
    if (now < record.clockDueAt) return;
    record.clockDueAt = now + CLOCK_CHECK_INTERVAL;
    const mismatch = record.checkClock(now, this.view.localClock(node));
    if (mismatch !== null) {
      this.fail(node, 'A clock left its bounds.', `a rate within ${record.maxPpm} ppm`, mismatch);
    }
  }

  onSaving(node: NodeIndex): void {
    this.checkOutput(node, 'a save');
    this.countTrigger(node, 'save');
    const record = this.node(node);
    this.reportIfMismatch(node, record.disk.onSaving());
    record.beginSave(this.view.now);
  }

  onDurable(node: NodeIndex, before: T['Durable'] | undefined, after: T['Durable']): void {
    const record = this.node(node);
    this.reportIfMismatch(node, record.disk.onDurable(before, after));
    this.countTrigger(node, 'saved');
    const mismatch = record.endSave(this.view.now, this.profile.disk.groupCommit);
    if (mismatch !== null) {
      const expected = 'the save in progress, in its time';
      this.fail(node, 'A save became durable that should not have.', expected, mismatch);
    }
  }

  onRespond(node: NodeIndex): void {
    this.checkOutput(node, 'a response');
  }

  onNote(node: NodeIndex): void {
    this.checkOutput(node, 'a note');
  }

  onTimerSet(node: NodeIndex, timer: number, min: Micros, max: Micros): void {
    const record = this.node(node);
    const waited = record.wasJustUnblocked(this.view.now);
    this.reportIfMismatch(node, record.timers.onSet(timer, this.view.localClock(node), min, max, waited));
  }

  onTimerClear(node: NodeIndex, timer: number): void {
    this.node(node).timers.onClear(timer);
  }

  onTimer(node: NodeIndex, timer: number): void {
    this.checkInput(node);
    const record = this.node(node);
    record.inputSince = -1;
    const waited = record.wasJustUnblocked(this.view.now);
    this.reportIfMismatch(node, record.timers.onFire(timer, this.view.localClock(node), waited));
  }

  onArmed(fault: ArmableFault): void {
    this.nodeByName(fault.node)?.armed.arm(fault);
  }

  onStart(node: NodeIndex, disk: Disk<T>): void {
    const record = this.node(node);
    this.reportIfMismatch(node, record.disk.onStart(disk));
    if (record.up) this.fail(node, 'A node was started that was running.', 'it to be down', 'it was up');
    record.start();
  }

  onStop(node: NodeIndex, reason: string | null): void {
    const record = this.node(node);
    this.reportIfMismatch(node, record.disk.onStop(reason));
    record.stop(this.view.now);
    this.flush();
  }

  onFault(fault: Fault, ended: boolean): void {
    const { now } = this.view;
    if (ended) this.faultTracker.end(fault);
    else this.faultTracker.inject(fault, now);
    if (actsOn(fault, 'node')) this.trackNodeFault(fault, ended);
    else if ('when' in fault && !ended) this.checkArmedInjection(fault);
    if (actsOn(fault, 'links') || fault.kind === 'heal') this.refresh();
    else this.refreshDisks();
  }

  onConditions(): void {
    const { now } = this.view;
    if (!this.isRecovering && now >= this.view.recoveryFrom) {
      this.isRecovering = true;
      this.faultTracker.clear();
      for (const node of this.nodes) node.armed.disarm();
      this.healAllNodes();
      this.refresh();
    } else if (this.faultTracker.isFlapping) {
      this.refresh();
    }
    const overdue = this.faultTracker.findOverdue(now);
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
    this.reportIfMismatch(null, this.losses.checkRate());
    this.reportIfMismatch(null, this.duplicates.checkRate());
  }

  private checkOutput(node: NodeIndex, what: string): void {
    const record = this.node(node);
    if (!isFree(record, this.view.now)) this.reportIfMismatch(node, illegalOutputMismatch(record, what));
  }

  /** Counts a save or send that may trigger an armed fault. No fault is armed after the chaos phase. */
  private countTrigger(node: NodeIndex, on: FaultTrigger['on']): void {
    if (!this.isRecovering && this.view.now < this.view.recoveryFrom) {
      this.reportIfMismatch(node, this.node(node).armed.onTrigger(on));
    }
  }

  private trackNodeFault(fault: FaultOn<'node'>, ended: boolean): void {
    switch (fault.kind) {
      case 'pause':
        return this.trackPause(fault, ended);
      case 'drift':
        return this.nodeByName(fault.node)?.setDrift(fault.ppm);
      case 'crash':
      case 'diskWipe':
      case 'diskCorrupt':
        return this.checkCrash(fault);
      case 'heal':
        return fault.target === 'all' ? this.healAllNodes() : undefined;
      case 'start':
      case 'restart':
        // The node's start is reported separately, through `onStart`.
        return;
      case 'redeliver':
        return this.trackRedelivery(fault.node);
      case 'blackhole':
      case 'abandon':
      case 'holdResponse':
      case 'loseResponse':
        // These happen inside a program, and change no link.
        return;
      default:
        fault satisfies never;
    }
  }

  private trackRedelivery(receiver: string): void {
    const to = this.nodeByName(receiver)?.node;
    if (to === undefined) return;
    for (const { node } of this.nodes) this.links.between(node, to).redeliveredAt = this.view.now;
  }

  /** Records the start or end of a pause. The clock of a suspended machine stops during the pause. */
  private trackPause(fault: Fault & { readonly kind: 'pause' }, ended: boolean): void {
    const record = this.nodeByName(fault.node);
    const { now } = this.view;
    if (ended) record?.wake(now);
    else record?.pause(now, now + fault.for, fault.clock === 'stopped');
  }

  /** Checks a fault that has taken a node down. */
  private checkCrash(fault: Fault & { readonly kind: 'crash' | 'diskWipe' | 'diskCorrupt' }): void {
    const record = this.nodeByName(fault.node);
    if (record === undefined) return;
    const { node, up, disk, armed } = record;
    if (fault.kind === 'crash') record.isKilled = !up && fault.signal !== undefined;
    if (fault.kind === 'crash') this.reportIfMismatch(node, armed.onInjected(fault));
    else this.reportIfMismatch(node, disk.onDestroyed(fault.kind === 'diskWipe' ? 'blank' : 'corrupt', up));
  }

  private checkArmedInjection(fault: ArmableFault): void {
    const record = this.nodeByName(fault.node);
    if (record !== undefined) this.reportIfMismatch(record.node, record.armed.onInjected(fault));
  }

  private checkInput(node: NodeIndex): void {
    const record = this.node(node);
    if (!isFree(record, this.view.now))
      this.reportIfMismatch(node, illegalStepMismatch(record, this.view.now));
  }

  private checkDelivery(from: NodeIndex, to: NodeIndex, sentAt: Micros): void {
    const { now } = this.view;
    const link = this.links.between(from, to);
    const took = now - sentAt;
    this.node(to).inputSince = sentAt + link.everMin;
    if (sentAt <= link.redeliveredAt) return;
    // Fast path: a message with an ordinary delay on an undisturbed link needs no further check.
    const usual = sentAt > link.quietSince && took >= link.min && took <= link.max && !this.keepsOrder;
    if (usual && sentAt !== link.sample.sentAt) return;
    this.reportIfMismatch(from, this.duplicates.onDeliver(link, sentAt), to);
    if (usual) return;
    const delivery = {
      sentAt,
      now,
      waited: this.node(to).wasJustUnblocked(now),
      queued: this.profile.network.bandwidth !== undefined,
      keepsOrder: this.keepsOrder,
    };
    this.reportIfMismatch(from, checkLinkDelivery(link, delivery), to);
    link.lastSentAt = Math.max(link.lastSentAt, sentAt);
  }

  private healAllNodes(): void {
    for (const node of this.nodes) node.heal(this.view.now);
  }

  /**
   * Recomputes the expected condition of all links and disks from the active faults. It must follow every
   * change of `faultTracker`, because the checks read the stored conditions.
   */
  private refresh(): void {
    this.links.refresh(this.faultTracker, this.view.now);
    this.refreshDisks();
  }

  private refreshDisks(): void {
    for (const node of this.nodes) {
      node.resetDiskLatency();
      node.disk.setFull(false);
    }
    for (const fault of this.faultTracker.activeFaults()) {
      if (!actsOn(fault, 'disk')) continue;
      if (fault.kind === 'diskSlow') this.nodeByName(fault.node)?.slowDisk(fault.latency);
      else if (fault.kind === 'diskFull') this.nodeByName(fault.node)?.disk.setFull(true);
      // The world's saves succeed during `syncError`: only a program's own disk fails.
      else fault.kind satisfies 'syncError';
    }
    for (const node of this.nodes) node.refreshSave(this.view.now);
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

  private nodeByName(name: string): NodeRecord<T> | undefined {
    return this.byName.get(name);
  }

  private reportIfMismatch(node: NodeIndex | null, mismatch: Mismatch | null, other?: NodeIndex): void {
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
