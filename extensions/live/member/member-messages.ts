import type { MachineTypes } from '../../../core/raft/index.ts';
import type { NodeIndex } from '../../../sim/index.ts';
import type { DiskHealth } from '../health/disk-health.ts';
import type { Batched } from '../machines/batch-machine.ts';
import type { FetchChannel, FetchMessage } from '../machines/fetch-channel.ts';
import type { MachineHost } from '../machines/machine-host.ts';
import type { Progress } from '../machines/outcomes/earlier-releases/earlier-batches.ts';
import type { Outcomes } from '../machines/outcomes/outcomes.ts';
import type { PeerNetwork } from '../peers/peer-network.ts';
import type { ProcessRuntime } from '../process/process-runtime.ts';
import type { ClientMessage, LeaderRequests } from './leader-requests.ts';
import type { MemberTypes } from './member-types.ts';
import { PacedAppends } from './paced-appends.ts';

/** Any message that members send each other. */
export type Message<M extends MachineTypes> = (
  | MemberTypes<Batched<M>>['Message']
  | ClientMessage<Batched<M>>
  | FetchMessage
) & { readonly progress?: Progress };

/** The parts of a member that send and receive messages. */
export interface MemberParts<M extends MachineTypes> {
  readonly network: PeerNetwork;
  readonly runtime: ProcessRuntime<MemberTypes<Batched<M>>>;
  readonly health: DiskHealth<Batched<M>>;
  readonly host: MachineHost<M>;
  readonly outcomes: Outcomes;
  readonly fetches: FetchChannel;
  readonly requests: LeaderRequests<Batched<M>>;
}

/** Routes messages between the parts of a member and its peers. */
export class MemberMessages<M extends MachineTypes> {
  private readonly parts: MemberParts<M>;
  private readonly appends: PacedAppends<Batched<M>>;

  constructor(parts: MemberParts<M>) {
    const { network, outcomes } = parts;
    this.parts = parts;
    this.appends = new PacedAppends({
      send: (to, append) => network.send(to, { ...append, progress: outcomes.earlier.progress }),
      unsent: (to) => network.unsent(to),
    });
  }

  /** Sends a message of the member's process. */
  send(to: NodeIndex, message: MemberTypes<Batched<M>>['Message']): void {
    const { network, host } = this.parts;
    if (message.kind === 'append') this.appends.send(to, message);
    else if (message.kind !== 'snapshot') network.send(to, message);
    else host.offer(to, message);
  }

  receive(from: NodeIndex, message: Message<M>): void {
    const { runtime, health, host, outcomes, fetches, requests } = this.parts;
    if ((message.kind === 'append' || message.kind === 'snapshot') && !health.accepts(from, message)) return;
    if (message.kind === 'append-response') {
      this.appends.onResponse(from, message);
      health.onAppendResponse(from, message);
    }
    if (message.kind === 'blank') outcomes.earlier.onBlank(message.node);
    if (message.kind === 'timeout-now' && !outcomes.canLead) return;
    // The sender retries, as after a loss in the network.
    if (message.kind === 'ask' && runtime.isFull) return;
    if (message.kind === 'ask' || message.kind === 'answer') requests.receive(from, message);
    else if (message.kind === 'fetch' || message.kind === 'fetched') fetches.receive(from, message);
    else if (message.kind === 'snapshot') host.onOffer(from, message);
    else runtime.receive(from, message);
  }
}
