import { compareBallots } from '../bootstrap-state.ts';
import type { BootstrapDurable, InitialConfiguration } from '../bootstrap-port.ts';

/**
 * Observes every save, and throws as soon as two clusters have been, or could have been, bootstrapped. It
 * counts quorums independently: a quorum is `expect` acceptors, each identified by node id and disk
 * incarnation.
 */
export class BootstrapChecker {
  private readonly expect: number;
  private disabled = false;
  private readonly last = new Map<string, BootstrapDurable>();
  private readonly votes = new Map<
    string,
    { readonly initialConfig: InitialConfiguration; readonly voters: Set<string> }
  >();
  private readonly chosen = new Map<string, InitialConfiguration>();
  /** The nodes that have initialized their Raft state, each with the initial configuration that it used. */
  readonly initialized = new Map<string, InitialConfiguration>();

  constructor(expect: number) {
    this.expect = expect;
  }

  /**
   * Disables the checks. An operator's `cluster init` bypasses Paxos, so the protocol's guarantees no longer
   * apply.
   */
  disableChecks(): void {
    this.disabled = true;
  }

  /** Returns every initial configuration that a quorum has accepted. */
  chosenConfigurations(): readonly InitialConfiguration[] {
    return [...this.chosen.values()];
  }

  /** Checks a node's bootstrap state when it becomes durable. */
  onSave(node: number, incarnation: number, durable: BootstrapDurable): void {
    const acceptor = `${String(node)}/${String(incarnation)}`;
    const before = this.last.get(acceptor);
    if (before !== undefined) {
      this.check(compareBallots(before.promised, durable.promised) <= 0, `${acceptor} took a promise back`);
      this.check(before.decided === null || before.decided === durable.decided, `${acceptor} decided twice`);
    }
    this.last.set(acceptor, durable);
    const { accepted, decided } = durable;
    if (accepted !== null) {
      this.check(compareBallots(accepted.ballot, durable.promised) <= 0, `${acceptor} accepted unpromised`);
      const { round, node: proposer, incarnation: disk } = accepted.ballot;
      const ballot = [round, proposer, disk].join('/');
      const text = JSON.stringify(accepted.charter);
      const votes = this.votes.get(ballot) ?? { initialConfig: accepted.charter, voters: new Set() };
      this.votes.set(ballot, votes);
      this.check(
        text === JSON.stringify(votes.initialConfig),
        `two charters were proposed in ballot ${ballot}`,
      );
      votes.voters.add(acceptor);
      if (votes.voters.size >= this.expect) this.choose(accepted.charter);
    }
    if (decided !== null) {
      this.check(
        this.chosen.has(JSON.stringify(decided)),
        `${acceptor} believes chosen what no quorum has accepted`,
      );
    }
  }

  /** Checks that a node that initializes its Raft state is an initial member of the chosen configuration. */
  onInitialized(node: number, incarnation: number, initialConfig: InitialConfiguration): void {
    const acceptor = `${String(node)}/${String(incarnation)}`;
    this.check(this.chosen.has(JSON.stringify(initialConfig)), `${acceptor} founds what was not chosen`);
    this.check(
      initialConfig.founders.some((each) => each.node === node && each.incarnation === incarnation),
      `${acceptor} is no founder`,
    );
    this.initialized.set(acceptor, initialConfig);
  }

  private choose(initialConfig: InitialConfiguration): void {
    const text = JSON.stringify(initialConfig);
    if (this.chosen.has(text)) return;
    this.chosen.set(text, initialConfig);
    this.check(this.chosen.size === 1, `two charters chosen: ${[...this.chosen.keys()].join(' and ')}`);
    const nodes = new Set(initialConfig.founders.map((initialMember) => initialMember.node));
    this.check(nodes.size === this.expect, `${text} does not name ${String(this.expect)} distinct founders`);
    for (const initialMember of initialConfig.founders) {
      const promised = this.last.get(`${String(initialMember.node)}/${String(initialMember.incarnation)}`);
      this.check(promised !== undefined, `${text} names a founder that never promised`);
    }
  }

  private check(condition: boolean, message: string): void {
    if (!condition && !this.disabled) throw new Error(message);
  }
}
