import { PER_VARIANT, planProbes } from '../../experiments/plan/plan-probes.ts';
import type { RoutedStep, PlannedProbe, SurveyedKind } from '../../experiments/plan/plan-probes.ts';
import { conflicts } from '../../experiments/probes/footprint.ts';
import type { ProbeEnd } from '../../experiments/probes/probe.ts';
import type { CheckFinding } from '../../experiments/verdict/finding.ts';
import type { Results } from '../../search/results.ts';
import { routesOf } from '../../shard.ts';

/** The maximum number of steps with which a combination is tried while its probe is skipped. */
const MAX_ATTEMPTS = 3;
const DUPLICATE: ProbeEnd = { skipped: 'another combination has run its probe', isInapplicable: true };

/** One combination of routes. Later requests of the tests offer other steps for it. */
interface Slot {
  /** The probe that represents the combination in the results. */
  readonly planned: PlannedWork;
  attempts: number;
  /** Whether a worker is currently running the combination, so that other workers skip it. */
  isRunning: boolean;
  /** The outcome of the last attempt, or null before the first one. */
  end: ProbeEnd | null;
}

/** A probe, with what its cost depends on. */
export interface PlannedWork extends PlannedProbe {
  /** The kind of request after which the probe runs. */
  readonly after: Pick<SurveyedKind, 'route' | 'survey'>;
}

/** A probe, with the combination that it stands for. */
export interface AgendaItem extends PlannedWork {
  readonly slot: string;
}

/** A kind of request, as one workspace has seen it in one pass. */
export interface VisitedKind extends SurveyedKind {
  /** The number of its latest step among those of all workspaces. Unlike that request, it is the same in each pass. */
  readonly visit: number;
}

/** Plans probes as the requests of the tests arrive, and keeps each combination from being tried twice. */
export class ProbeAgenda {
  private readonly results: Results;
  private readonly slots = new Map<string, Slot>();
  private readonly tried = new Set<string>();

  constructor(results: Results) {
    this.results = results;
  }

  /** The combinations that have been planned, and have had no attempt. */
  get waiting(): readonly PlannedWork[] {
    return [...this.slots.values()].flatMap(({ planned, end, isRunning }) =>
      end === null && !isRunning ? planned : [],
    );
  }

  /**
   * Returns the open probes for a kind of request, alone and with each of the other kinds, the most promising first.
   * `label` tells the kinds of a route apart.
   */
  open(
    kind: VisitedKind,
    label: string,
    others: readonly SurveyedKind[],
    all: readonly RoutedStep[],
    ignore: readonly string[],
  ): readonly AgendaItem[] {
    const alone = planProbes([kind], all, ignore)
      .filter(({ probe }) => probe.kind !== 'kill')
      // Each step may be at a limit, such as the last item in stock, so each gets its own races.
      .map((planned) => ({
        ...planned,
        slot: `${label} ${planned.refusal ?? planned.priority} ${planned.probe.kind} ${planned.isOfLatest === true ? kind.visit : ''}`,
      }));
    const own = new Set(
      [kind, ...others].flatMap((each) => planProbes([each], [], ignore)).map(({ key }) => key),
    );
    const pairs = others
      .filter(({ survey }) => conflicts(survey, kind.survey).length > 0)
      .flatMap((other) => planProbes([other, kind], [], ignore))
      .filter(({ key, probe }) => !own.has(key) && probe.subjects[1] !== undefined)
      .map((planned) => ({ ...planned, slot: `${routesOf(planned.probe).join()} ${planned.priority}` }));
    const items = [...alone, ...pairs]
      .map((item) => ({ ...item, after: kind }))
      .map((item) => this.restOf(item) ?? item);
    // Two combinations may come down to the same probe. If that was put off, both have been planned.
    for (const item of items) {
      const slot = this.slots.get(item.slot);
      if (slot !== undefined && this.tried.has(item.key)) slot.end ??= DUPLICATE;
    }
    return items.filter((item) => this.isOpen(item)).sort((a, b) => b.priority - a.priority);
  }

  /** Returns the probe for the remaining interleavings or faults, if a combination has run only its best ones. */
  restOf({ after, key, slot, probe, priority }: AgendaItem): AgendaItem | null {
    if (this.slots.get(slot)?.end?.hasRest !== true) return null;
    return {
      after,
      key: `${key} rest`,
      slot: `${slot} rest`,
      probe: { ...probe, part: 'rest' },
      priority: priority - 2 * PER_VARIANT,
    };
  }

  isOpen({ slot, key }: AgendaItem): boolean {
    const { attempts = 0, end = null, isRunning = false } = this.slots.get(slot) ?? {};
    return !isRunning && !this.tried.has(key) && attempts < MAX_ATTEMPTS && end?.skipped !== null;
  }

  /** Registers a combination as required for a complete check, and returns its slot. */
  plan(item: AgendaItem): Slot {
    const known = this.slots.get(item.slot);
    if (known !== undefined) return known;
    // The results keep the probe until the end, but not its data.
    const {
      key,
      priority,
      probe,
      after: { route, survey },
    } = item;
    const slot = {
      planned: { key, priority, probe: { ...probe, state: {} }, after: { route, survey } },
      attempts: 0,
      isRunning: false,
      end: null,
    };
    this.slots.set(item.slot, slot);
    this.results.plan(slot.planned);
    return slot;
  }

  begin(item: AgendaItem): void {
    this.plan(item).isRunning = true;
  }

  /** Takes back `begin` for a probe that has not run. */
  putBack(item: AgendaItem): void {
    this.plan(item).isRunning = false;
  }

  /** Keeps a combination from being tried again with other steps. */
  giveUp(item: AgendaItem): void {
    this.plan(item).attempts = MAX_ATTEMPTS;
  }

  record(item: AgendaItem, end: ProbeEnd, findings: readonly CheckFinding[]): void {
    const slot = this.plan(item);
    slot.attempts += 1;
    slot.isRunning = false;
    slot.end = end;
    this.tried.add(item.key);
    this.results.record(item, null, findings);
    this.results.learn(end);
  }

  /** Records the last outcome of each combination in the results. */
  close(): void {
    for (const { planned, end } of this.slots.values()) this.results.record(planned, end, []);
  }
}
