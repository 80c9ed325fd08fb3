import type { Input, NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { Monitor } from '../../checks/property/property.ts';
import type { WorldView } from '../../checks/property/world-view.ts';
import type { ClientTerms } from '../../checks/service/client-waits.ts';

/** The first restart of a node, and what a state machine has done around it. */
export interface Restart {
  readonly name: string;
  readonly event: number;
  /** Whether it had sent a message or a response before, and whether it has since. */
  readonly hadSent: boolean;
  hasSent: boolean;
  /** The number of messages and requests that it has got since. */
  inputs: number;
}

/** Records the restarts of a run, and the signs of life of its state machines. */
export class NodeActivity implements Monitor<ProcessTypes> {
  /** Whether a member has sent a message to a node that is none. */
  hasReachedClient = false;
  /** Whether a request has changed a state, or caused a message to a member. */
  hasRequestActed = false;
  /** The event in which each node has last stopped. */
  readonly stoppedIn: (number | undefined)[] = [];
  /** The packets of programs come from their kernels too, so these hooks are defined only for state machines. */
  readonly onSend?: (from: NodeIndex, to: NodeIndex) => void;
  readonly onRespond?: (node: NodeIndex) => void;
  readonly onStep?: (
    node: NodeIndex,
    before: unknown,
    after: unknown,
    input: Input<ProcessTypes> | null,
  ) => void;
  /** Defined only for programs, which also restart while their machine stays up. */
  readonly onNote?: (node: NodeIndex, note: unknown) => void;
  private readonly view: WorldView<ProcessTypes>;
  private readonly byNode: (Restart | undefined)[] = [];
  private readonly senders: boolean[] = [];

  /** `program` is one of the system's programs, if it has any. */
  constructor(view: WorldView<ProcessTypes>, program: Pick<ClientTerms, 'runsAfter'> | undefined) {
    this.view = view;
    if (program !== undefined) {
      this.onNote = (node, note) => {
        const runs = program.runsAfter?.(note);
        if (runs === true) this.onStart(node);
        if (runs === false) this.onStop(node);
      };
      return;
    }
    let requestEvent = -1;
    this.onRespond = (node) => this.recordSend(node);
    this.onSend = (from, to) => {
      this.recordSend(from);
      this.hasReachedClient ||= view.isMember(from) && !view.isMember(to);
      this.hasRequestActed ||= view.isMember(to) && requestEvent === view.events;
    };
    this.onStep = (node, before, after, input) => {
      if (input === null || input.kind === 'timer') return;
      const restart = this.byNode[node];
      if (restart !== undefined) restart.inputs += 1;
      if (input.kind !== 'request') return;
      requestEvent = view.events;
      this.hasRequestActed ||= before !== after;
    };
  }

  get restarts(): readonly Restart[] {
    return this.byNode.filter((each) => each !== undefined);
  }

  /** Whether no member has sent a message or a response. */
  get areMembersMute(): boolean {
    return !this.senders.some((_, node) => this.view.isMember(node));
  }

  onStart(node: NodeIndex): void {
    const { view } = this;
    if (this.stoppedIn[node] === undefined || !view.isMember(node)) return;
    const hadSent = this.senders[node] === true;
    this.byNode[node] ??= { name: view.name(node), event: view.events, hadSent, hasSent: false, inputs: 0 };
  }

  onStop(node: NodeIndex): void {
    this.stoppedIn[node] = this.view.events;
  }

  private recordSend(node: NodeIndex): void {
    this.senders[node] = true;
    const restart = this.byNode[node];
    if (restart !== undefined) restart.hasSent = true;
  }
}
