import type { FaultPlan, TraceEvent, Violation } from '../../sim/index.ts';
import type { FinalNodeState } from '../run/final-node-state.ts';
import type { Vocabulary } from '../text/vocabulary.ts';
import { causalChain } from './causal-chain.ts';
import type { ViolationAnalysis } from './causal-chain.ts';
import type { ChainStep } from './chain-steps.ts';
import { describeEvent } from './described-event.ts';
import type { DescribedEvent } from './described-event.ts';
import { hasNote, isFromPlan, usedBy } from './trace-fields.ts';

/** The events, faults and states that explain a violation. */
export interface FailureContext {
  /** The nodes that the violation names. Empty if it concerns all nodes. */
  readonly nodes: readonly string[];
  /**
   * The steps that explain the violation, oldest first. For a shrunk or short plan, it also
   * has every fault and request.
   */
  readonly chain: readonly ChainStep[];
  /** The last events that matter, oldest first. */
  readonly events: readonly DescribedEvent[];
  /** The last faults that were injected, oldest first. */
  readonly faults: readonly DescribedEvent[];
  /** The total number of injected faults. */
  readonly faultCount: number;
  /** The states of the nodes at the end. */
  readonly nodeStates: readonly FinalNodeState[];
}

/** The maximum number of last events that a failure report lists. `FAULTS_SHOWN` is that of faults. */
const EVENTS_SHOWN = 16;
const FAULTS_SHOWN = 6;
/**
 * The number of events just before a violation that a report shows even if they are routine, because one of
 * them is the cause.
 */
const LAST_SHOWN = 5;

/** The number of latest events that are kept in memory, and of earlier ones that have a note or change a resource. */
const EVENTS_KEPT = 20_000;
const NOTABLE_KEPT = 10_000;

/** Collects the latest events and all faults and requests of a run, in order to explain its violation. */
export class FailureTimeline {
  private readonly vocabulary: Vocabulary;
  private readonly faults: TraceEvent[] = [];
  private readonly planned: TraceEvent[] = [];
  /** The times of the plan's requests that have not arrived yet, the latest first. Null if it has none. */
  private readonly dueRequests: number[] | null;
  private events: TraceEvent[] = [];
  private notable: TraceEvent[] = [];

  /** The plan tells its requests from those with which a property probes. A run with a fixed order has them in its steps. */
  constructor(vocabulary: Vocabulary, { requests }: Pick<FaultPlan, 'requests'> = { requests: [] }) {
    this.vocabulary = vocabulary;
    this.dueRequests = requests.length === 0 ? null : requests.map(({ at }) => at).sort((a, b) => b - a);
  }

  /** Records the next event of the run. */
  add(event: TraceEvent): void {
    if (event.e === 'fault' || event.e === 'recovery') this.faults.push(event);
    if (isFromPlan(event) && !this.isProbe(event)) this.planned.push(event);
    this.events.push(event);
    if (this.events.length < 2 * EVENTS_KEPT) return;
    this.notable = [...this.notable, ...this.events.slice(0, EVENTS_KEPT).filter(isNotable)].slice(
      -NOTABLE_KEPT,
    );
    this.events = this.events.slice(EVENTS_KEPT);
  }

  /** Returns the events, faults and causal chain that explain the violation which ended the run. */
  context(
    violation: Violation,
    nodeStates: readonly FinalNodeState[],
    known: ViolationAnalysis = {},
  ): FailureContext {
    const nodes = nodesOf(violation);
    return {
      nodes,
      chain: causalChain(
        { events: this.keptEvents(), planned: this.planned },
        violation,
        known,
        this.vocabulary,
      ),
      events: this.lastEvents(nodes),
      faults: this.faults.slice(-FAULTS_SHOWN).map((event) => describeEvent(event, this.vocabulary)),
      faultCount: this.faults.length,
      nodeStates,
    };
  }

  /** A request without a sender is a property's own if the plan has none that is due. Otherwise it uses that one up. */
  private isProbe({ from, t }: TraceEvent): boolean {
    if (from !== null || this.dueRequests === null) return false;
    if ((this.dueRequests.at(-1) ?? Infinity) > t) return true;
    this.dueRequests.pop();
    return false;
  }

  /** Returns the kept events, preceded by the faults and notable events before the oldest of them. */
  private keptEvents(): readonly TraceEvent[] {
    const first = this.events[0]?.n ?? 0;
    const earlier = this.faults.filter(({ n }) => n < first);
    return [...[...earlier, ...this.notable].sort((a, b) => a.n - b.n), ...this.events];
  }

  /**
   * Selects the events to show, going backwards: the very last events of the nodes, and then only notable
   * ones.
   */
  private lastEvents(nodes: readonly string[]): DescribedEvent[] {
    const chosen: DescribedEvent[] = [];
    for (let i = this.events.length - 1; i >= 0 && chosen.length < EVENTS_SHOWN; i--) {
      const event = this.events[i];
      if (event === undefined) continue;
      const each = describeEvent(event, this.vocabulary);
      if (isWorthShowing(each, nodes, chosen.length)) chosen.push(each);
    }
    return chosen.reverse();
  }
}

/** Whether an event can explain a violation long afterwards. The end of a save cannot, without its start. */
function isNotable(event: TraceEvent): boolean {
  if (event.e === 'fault' || event.e === 'durable') return false;
  return event.e === 'start' || hasNote(event) || usedBy(event, 'changes').length > 0;
}

function nodesOf({ node, others }: Violation): readonly string[] {
  return [...new Set(node === null ? others : [node, ...others])];
}

function isWorthShowing(event: DescribedEvent, nodes: readonly string[], chosen: number): boolean {
  const own = nodes.length === 0 || event.node === null || nodes.includes(event.node);
  switch (event.weight) {
    case 'fault':
      return (
        own &&
        (nodes.length === 0 ||
          event.concerns.length === 0 ||
          event.concerns.some((node) => nodes.includes(node)))
      );
    case 'turn':
      return own || event.concerns.some((node) => nodes.includes(node) && node !== event.node);
    case 'routine':
      return own && chosen < LAST_SHOWN;
  }
}
