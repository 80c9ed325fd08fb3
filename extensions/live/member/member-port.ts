import { EMPTY_BOOTSTRAP_DURABLE } from '../../../core/controller/bootstrap/index.ts';
import type {
  InitialConfiguration,
  BootstrapDurable,
  BootstrapMessage,
  BootstrapNote,
  BootstrapOutbox,
  BootstrapResponse,
} from '../../../core/controller/bootstrap/index.ts';
import type {
  Durable,
  MachineTypes,
  RaftMessage,
  RaftNote,
  RaftOutbox,
  RaftResponse,
} from '../../../core/raft/index.ts';
import type { Micros, NodeIndex, Outbox } from '../../../sim/index.ts';
import type { BlankMember, MemberDurable, MemberTypes } from './member-types.ts';

/**
 * The outbox shared by a member's Raft and bootstrap components. It combines their saves into one persistent
 * state.
 */
export class MemberPort<M extends MachineTypes> implements RaftOutbox<M>, BootstrapOutbox {
  private readonly out: Outbox<MemberTypes<M>>;
  private readonly bootstrapTimer: number;
  /** The member's last saved persistent state, or null if it is new and has not saved any yet. */
  private image: MemberDurable<M> | null;
  private initialConfig: InitialConfiguration | null = null;

  constructor(out: Outbox<MemberTypes<M>>, bootstrapTimer: number, image: MemberDurable<M> | null) {
    this.out = out;
    this.bootstrapTimer = bootstrapTimer;
    this.image = image;
  }

  send(to: NodeIndex, message: RaftMessage<M> | BootstrapMessage): void {
    this.out.send(to, message);
  }

  forwardAnnouncement(leader: NodeIndex, message: BlankMember): void {
    this.out.send(leader, message);
  }

  save(raft: Durable<M>): void {
    this.image = { raft, founding: this.image?.founding ?? EMPTY_BOOTSTRAP_DURABLE };
    this.out.save(this.image);
  }

  saveBootstrap(bootstrap: BootstrapDurable): void {
    if (this.image === null) throw new Error('Raft must start before bootstrap');
    this.image = { raft: this.image.raft, founding: bootstrap };
    this.out.save(this.image);
  }

  bootstrapAfter(min: Micros, max: Micros): void {
    this.out.setTimer(this.bootstrapTimer, min, max);
  }

  initializeCluster(initialConfig: InitialConfiguration): void {
    this.initialConfig = initialConfig;
  }

  /**
   * Does nothing, because a member need not request to join. As long as it belongs to no cluster, it
   * announces itself periodically, and the leader then adds it.
   */
  joinBootstrappedCluster(): void {}

  /**
   * Returns and clears the initial cluster configuration on which the bootstrap protocol has just agreed.
   * Returns null if no configuration that includes this member is pending.
   */
  takeInitialConfiguration(): InitialConfiguration | null {
    const { initialConfig } = this;
    this.initialConfig = null;
    return initialConfig;
  }

  setTimer(timer: number, min: Micros, max: Micros): void {
    this.out.setTimer(timer, min, max);
  }

  clearTimer(timer: number): void {
    this.out.clearTimer(timer);
  }

  respond(request: number, body: RaftResponse<M> | BootstrapResponse): void {
    // Bootstrap gets no requests here, and the member's own membership changes have negative ids. Neither
    // needs a response.
    if ('tag' in body && request >= 0) this.out.respond(request, body);
  }

  note(observation: RaftNote | BootstrapNote): void {
    this.out.note(observation);
  }

  halt(reason: string): void {
    this.out.halt(reason);
  }
}
