import { moment } from '../../primitives/clock/duration.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import { faultKey } from '../../faults/descriptor/fault-key.ts';
import { nodesOfFault } from '../../faults/map-nodes.ts';
import type { Fault } from '../../primitives/plan/fault-plan.ts';
import { HISTORY_CLUE, STATES_CLUE } from '../../primitives/process/clue.ts';
import type { Clue } from '../../primitives/process/clue.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { Monitor } from '../../checks/property/property.ts';
import { groupBy } from '../../primitives/values/group-by.ts';
import { formatConfiguration } from '../members/configuration.ts';
import { appliedIndexOf } from '../members/member-reader.ts';
import type { Member } from '../members/member-reader.ts';
import { memberWatch } from '../members/member-watch.ts';
import type { ObservedCluster } from '../members/observed-cluster.ts';
import { operationLabelOf } from '../plans/declared-requests.ts';
import { formatEntry, lacks } from '../properties/logs.ts';
import { formatResponse } from './format-response.ts';

/** One line of the history. Its outcome, such as the end of a fault, becomes known later. */
interface Entry {
  readonly kind: 'fault' | 'operation' | 'election' | 'change';
  readonly at: Micros;
  readonly text: string;
  outcome: string;
}

/** Tells an operator's requests from the others, and describes them. */
export interface OperationFormatters {
  /** Returns undefined for a request that is no operation. */
  request(body: unknown): string | undefined;
  response(body: unknown): string;
}

const OF_DECLARED: OperationFormatters = { request: operationLabelOf, response: formatResponse };

/** Of more elections or equal operations in a row, only the first two and the last are shown. */
const MAX_IN_A_ROW = 4;

/** The number of latest lines that a violation keeps. */
const MAX_LINES = 60;

/** What an armed fault has waited for. */
const TRIGGERS = { save: ' in a save', saved: ' after a save', send: ' after a send', clock: '' } as const;

const timeOf = (at: Micros): string => moment(at).slice(0, -4);

/** Records the faults, operations and leaders of a run, and what its members lose. They explain more than the last messages. */
export class ClusterHistory implements Monitor<ProcessTypes> {
  readonly parts: readonly Monitor<ProcessTypes>[];
  private readonly cluster: ObservedCluster;
  private readonly operations: OperationFormatters;
  private readonly entries: Entry[] = [];
  /** The entries whose outcome is open. */
  private readonly faults = new Map<Fault, Entry>();
  private readonly requests = new Map<number, Entry>();
  private readonly leaders = new Map<NodeIndex, Entry>();
  /** The latest reading of each member, with its last vote in that term. A crash clears neither. */
  private readonly readings = new Map<NodeIndex, Member>();

  constructor(cluster: ObservedCluster, operations = OF_DECLARED) {
    this.cluster = cluster;
    this.operations = operations;
    this.parts = [
      memberWatch(cluster.view, cluster.reader, (node, before, after) => this.onChange(node, before, after)),
    ];
  }

  onFault(fault: Fault, hasEnded: boolean): void {
    if (hasEnded) return this.close(this.faults, fault);
    // A repair shows as the end of its faults.
    if (fault.kind === 'heal') return;
    const groups = fault.kind === 'partition' ? fault.groups : [nodesOfFault(fault)];
    const nodes = groups.map((group) => group.join(fault.kind === 'partition' ? ', ' : ' → ')).join(' | ');
    const trigger = 'when' in fault && fault.when !== undefined ? TRIGGERS[fault.when.on] : '';
    this.faults.set(fault, this.add('fault', `fault: ${faultKey(fault)} ${nodes}${trigger}`));
  }

  /** A crash has no end of its own. */
  onStart(node: NodeIndex): void {
    for (const fault of this.faults.keys())
      if (fault.kind === 'crash' && fault.node === this.cluster.view.name(node))
        this.close(this.faults, fault);
  }

  onRequest(node: NodeIndex, id: number, body: unknown): void {
    const label = this.operations.request(body);
    if (label !== undefined)
      this.requests.set(
        id,
        this.add('operation', `${this.cluster.view.name(node)} gets '${label}'`, ': no response'),
      );
  }

  onRespond(_node: NodeIndex, id: number, body: unknown): void {
    if (this.requests.has(id)) this.close(this.requests, id, `: ${this.operations.response(body)}`);
  }

  electionsSince(since: Micros): number {
    return this.entries.filter(({ kind, at }) => kind === 'election' && at >= since).length;
  }

  /** Returns the history so far, and the state of each member, beginning with the `first` ones. */
  explain(first: readonly NodeIndex[] = []): readonly Clue[] {
    const rows: Entry[][] = [];
    for (const entry of this.entries) {
      const last = rows.at(-1)?.[0];
      if (last?.kind === entry.kind && (entry.kind === 'election' || last.text === entry.text))
        rows.at(-1)?.push(entry);
      else rows.push([entry]);
    }
    const history = rows.flatMap((row) => {
      const lines = row.map(({ at, text, outcome }) => `${timeOf(at)} ${text}${outcome}`);
      const omitted = row.length - MAX_IN_A_ROW + 1;
      return omitted < 2 ? lines : lines.toSpliced(2, omitted, `… ${omitted} more like these`);
    });
    return [
      {
        label: HISTORY_CLUE,
        lines: history.length > 0 ? history.slice(-MAX_LINES) : ['no fault, and no leader'],
      },
      {
        label: STATES_CLUE,
        lines: this.memberLines([...new Set([...first, ...this.cluster.reader.members])]),
      },
    ];
  }

  /** Members in the same state share a line, and a configuration stands only where it is not that of the line above. */
  private memberLines(nodes: readonly NodeIndex[]): readonly string[] {
    const { cluster } = this;
    const { view, reader, membership, majority } = cluster;
    const rows = nodes.map((node) => {
      const member = membership.lastSeen.get(node);
      const isCutOff = !cluster.reaches(majority[0] ?? node, node);
      const name = `${view.name(node)}${cluster.isRunning(node) ? (isCutOff ? ' (cut off)' : '') : ' (not running)'}`;
      if (member === undefined) return { name, state: 'reports nothing', configuration: undefined };
      const last = member.log.at(-1);
      const facts = [
        `${member.role} in term ${member.term}`,
        last && `log to ${last.index} of term ${last.term}`,
        member.applied.length > 0 && `applied ${appliedIndexOf(member)}`,
      ];
      const configuration =
        reader.declared.configuration && formatConfiguration(member.configuration, (each) => view.name(each));
      return { name, state: facts.filter(Boolean).join('; '), configuration };
    });
    const isFull = ({ configuration }: Member): boolean =>
      configuration?.key === `${reader.members.join()}//`;
    const hasChanged = ![...membership.lastSeen.values()].every(isFull);
    return groupBy(rows, ({ state, configuration }) => `${state} ${configuration}`).map((group, at, all) => {
      const [{ state, configuration }] = group;
      const isNew =
        hasChanged && configuration !== undefined && configuration !== all[at - 1]?.[0].configuration;
      return `${group.map(({ name }) => name).join(', ')}: ${state}${isNew ? `; ${configuration}` : ''}`;
    });
  }

  private onChange(node: NodeIndex, before: Member | null, after: Member | null): void {
    const { view, reader } = this.cluster;
    if (after !== null) this.noteLosses(node, before, after);
    // Declared operations already tell the changes of the configuration.
    const isChanged =
      before?.role === 'leader' &&
      after?.role === 'leader' &&
      before.configuration?.key !== after.configuration?.key;
    if (isChanged && reader.declared.operations === undefined)
      this.add(
        'change',
        `${view.name(node)} changes to ${formatConfiguration(after.configuration, (each) => view.name(each))}`,
      );
    if (before?.role === after?.role && before?.term === after?.term) return;
    this.close(this.leaders, node);
    if (after?.role === 'leader')
      this.leaders.set(node, this.add('election', `${view.name(node)} leads term ${after.term}`));
  }

  /** Records what a member no longer has. It may be right to lose it, if it was neither promised nor committed. */
  private noteLosses(node: NodeIndex, before: Member | null, member: Member): void {
    const { view } = this.cluster;
    const earlier = this.readings.get(node) ?? member;
    const { term, vote, log } = earlier;
    this.readings.set(node, member);
    const last = log.at(-1);
    const applied = hasLostApplied(earlier, member)
      ? `, although it has applied ${appliedIndexOf(earlier)}`
      : '';
    const lost = [
      member.term < term && `term ${term}`,
      last && lacks(member.log, last) && `the end of its log, up to ${formatEntry(last)}${applied}`,
    ].filter(Boolean);
    const name = view.name(node);
    if (lost.length > 0)
      this.add('change', `${name} ${before ? 'drops' : 'restarts without'} ${lost.join(' and ')}`);
    if (member.term !== term || vote === null) return;
    // A program may report a vote only when it casts it, so only a second one proves that the first is lost.
    if (member.vote === null) this.readings.set(node, { ...member, vote });
    else if (member.vote !== vote && before?.vote !== vote)
      this.add(
        'change',
        `${name} votes for ${view.name(member.vote)} in term ${term}, after its vote for ${view.name(vote)}`,
      );
  }

  private add(kind: Entry['kind'], text: string, outcome = ''): Entry {
    const entry = { kind, at: this.cluster.view.now, text, outcome };
    this.entries.push(entry);
    return entry;
  }

  private close<Key>(open: Map<Key, Entry>, key: Key, outcome?: string): void {
    const entry = open.get(key);
    if (entry !== undefined) entry.outcome = outcome ?? `, until ${timeOf(this.cluster.view.now)}`;
    open.delete(key);
  }
}

/** Whether a member's log certainly lacks the last entry of an earlier reading that it had both stored and applied. */
function hasLostApplied(earlier: Member, { log }: Member): boolean {
  const applied = appliedIndexOf(earlier);
  const entry = earlier.log.findLast(({ index }) => index <= applied);
  return entry === undefined ? (log.at(-1)?.index ?? applied) < applied : lacks(log, entry);
}
