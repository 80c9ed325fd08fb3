import { EMPTY_BOOTSTRAP_DURABLE } from '../../core/controller/bootstrap/index.ts';
import type {
  InitialConfiguration,
  BootstrapDurable,
  BootstrapMessage,
  BootstrapNote,
  BootstrapOutbox,
  BootstrapResponse,
} from '../../core/controller/bootstrap/index.ts';
import type {
  Durable,
  MachineTypes,
  RaftMessage,
  RaftNote,
  RaftOutbox,
  RaftResponse,
} from '../../core/raft/index.ts';
import type { Micros, NodeIndex, Outbox } from '../../sim/index.ts';
import type { BlankMember, MemberDurable, MemberTypes } from './member-types.ts';

/** The outboxes of Raft and of the founding, which save in one image. */
export class MemberPort<M extends MachineTypes> implements RaftOutbox<M>, BootstrapOutbox {
  private readonly out: Outbox<MemberTypes<M>>;
  private readonly foundingTimer: number;
  /** Null until a blank member has saved for the first time. */
  private image: MemberDurable<M> | null;
  private charter: InitialConfiguration | null = null;

  constructor(out: Outbox<MemberTypes<M>>, foundingTimer: number, image: MemberDurable<M> | null) {
    this.out = out;
    this.foundingTimer = foundingTimer;
    this.image = image;
  }

  send(to: NodeIndex, message: RaftMessage<M> | BootstrapMessage): void {
    this.out.send(to, message);
  }

  tell(leader: NodeIndex, message: BlankMember): void {
    this.out.send(leader, message);
  }

  save(raft: Durable<M>): void {
    this.image = { raft, founding: this.image?.founding ?? EMPTY_BOOTSTRAP_DURABLE };
    this.out.save(this.image);
  }

  saveBootstrap(founding: BootstrapDurable): void {
    if (this.image === null) throw new Error('Raft starts before the founding');
    this.image = { raft: this.image.raft, founding };
    this.out.save(this.image);
  }

  bootstrapAfter(min: Micros, max: Micros): void {
    this.out.setTimer(this.foundingTimer, min, max);
  }

  initializeCluster(charter: InitialConfiguration): void {
    this.charter = charter;
  }

  /** It says that it is blank, which is enough. */
  joinBootstrappedCluster(): void {}

  /** Whose founder this member is, since it was last asked; null for none. */
  takeCharter(): InitialConfiguration | null {
    const { charter } = this;
    this.charter = null;
    return charter;
  }

  setTimer(timer: number, min: Micros, max: Micros): void {
    this.out.setTimer(timer, min, max);
  }

  clearTimer(timer: number): void {
    this.out.clearTimer(timer);
  }

  respond(request: number, body: RaftResponse<M> | BootstrapResponse): void {
    // The founding is asked for nothing, and the member asks Raft for changes under a number below 0.
    if ('tag' in body && request >= 0) this.out.respond(request, body);
  }

  note(observation: RaftNote | BootstrapNote): void {
    this.out.note(observation);
  }

  halt(reason: string): void {
    this.out.halt(reason);
  }
}
