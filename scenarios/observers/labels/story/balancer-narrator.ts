import { durationOfMicros, formatCount, moment } from '../../../../sim/format/text/number-format.ts';
import type { Micros, NodeIndex, StoryEntry } from '../../../../sim/index.ts';
import type { BalancerAction, CheckResult } from '../../../nodes/balancer/balancer-state.ts';
import type { NodeNames } from '../field-format.ts';

const RESULT_LABELS: Readonly<Partial<Record<CheckResult, string>>> = {
  429: 'status 429 (not the leader)',
  connected: 'connected',
  refused: 'connection refused',
  'connect-timeout': 'connect timeout',
  'response-timeout': 'response timeout',
};

/** The latest checks of a server, which have all passed or all failed. */
interface Streak {
  readonly passed: boolean;
  /** The time at which the first of them ended. */
  readonly from: Micros;
  readonly results: readonly CheckResult[];
}

/** Tells why the balancer has marked a server up or down, and for how long it has had no leader marked up. */
export class BalancerNarrator {
  private readonly names: NodeNames;
  private readonly leaders: ReadonlySet<string>;
  /** The balancer's node, from its first start. */
  private node: string | undefined;
  private up = new Set<string>();
  private readonly streaks = new Map<NodeIndex, Streak>();
  /** The start of the present outage, if there is one. */
  private outageFrom: Micros | undefined;

  /** The caller keeps `leaders` up to date. */
  constructor(names: NodeNames, leaders: ReadonlySet<string>) {
    this.names = names;
    this.leaders = leaders;
  }

  /** Takes the balancer's next action, and returns its entry, if it has one. */
  entryOf(action: BalancerAction, node: string, at: Micros): StoryEntry | undefined {
    if (action.kind === 'balancer-started') {
      this.node = node;
      this.up = new Set(action.servers.map((server) => this.names.of(server)));
      return undefined;
    }
    const streak = this.streaks.get(action.node);
    if (action.kind === 'check-counted') {
      const { passed, result } = action;
      const { from, results } = streak?.passed === passed ? streak : { from: at, results: [] };
      this.streaks.set(action.node, { passed, from, results: [...results, result] });
      return undefined;
    }
    const server = this.names.of(action.node);
    if (action.isUp) this.up.add(server);
    else this.up.delete(server);
    return {
      text: `marked ${server} ${action.isUp ? 'up' : 'down'}${streak === undefined ? '' : formatStreak(streak)}`,
      mark: action.isUp ? 'online' : 'offline',
    };
  }

  /** Forgets the marks and the checks if the node is the balancer. */
  onReset(node: string): void {
    if (node !== this.node) return;
    this.up.clear();
    this.streaks.clear();
  }

  /** Starts or ends an outage after a change of the leaders or the marks. Returns the entry of one that has ended. */
  trackOutage(at: Micros): StoryEntry | undefined {
    const { node, outageFrom: from } = this;
    if (node === undefined) return undefined;
    const isRouting = [...this.leaders].some((leader) => this.up.has(leader));
    this.outageFrom = isRouting ? undefined : (from ?? at);
    return isRouting && from !== undefined ? { node, text: `ended ${formatOutage(from, at)}` } : undefined;
  }

  /** Returns the entry of an outage that has not ended. */
  unfinished(at: Micros): readonly StoryEntry[] {
    const { node, outageFrom: from } = this;
    return node === undefined || from === undefined
      ? []
      : [{ node, text: `was still in ${formatOutage(from, at)}` }];
  }
}

function formatStreak({ passed, from, results }: Streak): string {
  const checks = formatCount(results.length, passed ? 'passed check' : 'failed check');
  const labels = new Set(results.map((result) => RESULT_LABELS[result] ?? `status ${result}`));
  return ` after ${checks}${results.length > 1 ? `, the first at ${formatTime(from)}` : ''}: ${[...labels].join(', ')}`;
}

function formatOutage(from: Micros, until: Micros): string {
  return `an outage of ${durationOfMicros(until - from)}: no leader was marked up since ${formatTime(from)}`;
}

/** Formats a time to the millisecond, as the lines of a story do. */
function formatTime(at: Micros): string {
  return moment(at).slice(0, -3);
}
