import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { Monitor } from '../../checks/property/property.ts';
import { toPortable } from '../../primitives/values/portable-json.ts';
import { memberWatch } from '../members/member-watch.ts';
import type { ObservedCluster } from '../members/observed-cluster.ts';
import { operationLabelOf } from '../plans/declared-requests.ts';
import type { WriteSource } from '../plans/write-source.ts';

/** The number of commits in one term that show that requests cause them. The first may be the leader's own no-op entry. */
export const CONVINCING_COMMITS = 2;

const textOf = (body: unknown): string => JSON.stringify(toPortable(body));

/** Counts how often the highest applied index grows after a request to a leader. */
export class CommitWatch implements Monitor<ProcessTypes> {
  readonly parts: readonly Monitor<ProcessTypes>[];
  /** The number of such commits in the term of the last request, since the last reset. */
  commits = 0;
  private readonly cluster: ObservedCluster;
  private readonly source: WriteSource;
  private readonly listed: ReadonlySet<string>;
  private term = -1n;
  /** The highest applied index at the last request, or null if it has grown since. */
  private indexAtRequest: bigint | null = null;
  private hasConvinced = false;
  private hasOtherRequests = false;

  constructor(cluster: ObservedCluster, source: WriteSource) {
    this.cluster = cluster;
    this.source = source;
    this.listed = new Set(source.listed.map(textOf));
    this.parts = [
      cluster,
      memberWatch(cluster.view, cluster.reader, (_node, _before, after) => {
        if (this.indexAtRequest === null || cluster.membership.highestApplied <= this.indexAtRequest) return;
        this.indexAtRequest = null;
        if (after?.term === this.term) this.commits += 1;
        if (this.commits >= CONVINCING_COMMITS && !this.hasOtherRequests) this.hasConvinced = true;
      }),
    ];
  }

  /** Whether the requests of the source are known to advance `applied`. */
  get isCommitDue(): boolean {
    return this.source.isDeclared || this.hasConvinced;
  }

  reset(): void {
    [this.commits, this.indexAtRequest] = [0, null];
  }

  onRequest(node: NodeIndex, _id: number, body: unknown): void {
    const { cluster, listed } = this;
    // The entries of an operation are not those of a request.
    if (operationLabelOf(body) !== undefined) return this.reset();
    if (!this.hasConvinced && listed.size > 0 && !listed.has(textOf(body))) this.hasOtherRequests = true;
    const member = cluster.reader.members.includes(node) ? cluster.member(node) : null;
    if (member?.role !== 'leader' || member.term < this.term) return;
    if (member.term > this.term) [this.term, this.commits] = [member.term, 0];
    this.indexAtRequest = cluster.membership.highestApplied;
  }
}
