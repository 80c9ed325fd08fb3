import type { NodeIndex } from '../../primitives/process/process.ts';
import type { ViolationDetail } from '../../checks/property/property.ts';

/** What a node says about the leader of a term. */
interface LeaderClaim {
  readonly node: NodeIndex;
  readonly leader: NodeIndex;
  readonly term: number | bigint;
  /** Separates clusters that count their own terms. Default: 0. */
  readonly cluster?: number;
}

/** The rule that a term has at most one leader, over the whole run and across restarts. */
export class TermLeaders {
  /** The first leader, by `cluster/term`. */
  private readonly leaders = new Map<string, NodeIndex>();
  private readonly nameOf: (node: NodeIndex) => string;

  constructor(nameOf: (node: NodeIndex) => string) {
    this.nameOf = nameOf;
  }

  /** Records a claim. Returns the violation if an earlier one has named another leader. */
  add({ node, leader, term, cluster = 0 }: LeaderClaim): ViolationDetail | null {
    const key = `${cluster}/${term}`;
    const first = this.leaders.get(key) ?? leader;
    this.leaders.set(key, first);
    if (first === leader) return null;
    const [earlier, later] = [this.nameOf(first), this.nameOf(leader)];
    const claim = node === leader ? `${later} leads` : `${this.nameOf(node)} logs that ${later} leads`;
    return {
      node,
      others: [first, leader].filter((other) => other !== node),
      message: `${claim} term ${term}, which ${earlier} has already led.`,
      expected: `${earlier} as the only leader of term ${term}`,
      seen: `${earlier} and ${later}`,
    };
  }
}
