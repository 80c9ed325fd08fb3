import type { Micros } from '../../primitives/clock/micros.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import { usualLatency } from '../../world/network/usual-latency.ts';
import type { NetworkProfile } from '../../world/spec/system.ts';
import type { WorldView } from '../property/world-view.ts';
import type { FaultTracker } from './fault-tracker.ts';
import { LinkRecord } from './link-record.ts';

/** The fidelity monitor's records of all links. */
export class LinkRecords {
  private readonly nodeCount: number;
  /** The time from which only faults lose messages. */
  private readonly lossEnd: Micros;
  private readonly links: LinkRecord[] = [];

  constructor(network: NetworkProfile, view: WorldView<ProcessTypes>) {
    this.nodeCount = view.nodeCount;
    this.lossEnd = network.lossEndsWithFaults === true ? view.recoveryFrom : Infinity;
    const endOf = (node: NodeIndex) => ({ name: view.name(node), member: view.isMember(node) });
    for (let from = 0; from < this.nodeCount; from += 1) {
      for (let to = 0; to < this.nodeCount; to += 1) {
        const latency = usualLatency(network, endOf(from), endOf(to));
        this.links.push(new LinkRecord(latency, network.loss, network.duplicate));
      }
    }
  }

  between(from: NodeIndex, to: NodeIndex): LinkRecord {
    const link = this.links[from * this.nodeCount + to];
    if (link === undefined) throw new Error(`there is no link from ${from} to ${to}`);
    return link;
  }

  /** Recomputes the expected condition of every link from the active faults. */
  refresh(faults: FaultTracker, now: Micros): void {
    if (now >= this.lossEnd) for (const link of this.links) link.endUsualLoss();
    for (let from = 0; from < this.nodeCount; from += 1)
      for (let to = 0; to < this.nodeCount; to += 1)
        this.between(from, to).update(faults.expectedCondition(from, to, now), now);
  }
}
