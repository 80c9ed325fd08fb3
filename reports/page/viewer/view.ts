import { eventAt } from '../decoded-run.ts';
import type { DecodedRun } from '../decoded-run.ts';
import { plainAt, valueAt } from '../decoded-state.ts';
import { NO_FILTER } from '../event-filter.ts';
import type { EventFilter } from '../event-filter.ts';
import type { TimeWindow } from './time-window.ts';

type Runs = ReadonlyMap<string, DecodedRun>;

/** What the reader has chosen. The URL holds all of it. */
export interface View {
  /** The role of the shown run, and its selected event. The page shows the state after that event. */
  readonly role: string;
  readonly event: number;
  /** The name of the node whose state is shown. Null stands for the node of the selected event. */
  readonly inspected: string | null;
  /** The part of the timeline that the reader has moved to, or null if it follows the selection. */
  readonly zoom: TimeWindow | null;
  readonly filter: EventFilter;
  /** The measure whose highest value the reader is following, or null. */
  readonly peak: string | null;
  /** Says what the URL has named that the run lacks. */
  readonly problem?: string;
}

const FILTER_KEYS = ['node', 'kind', 'from', 'to', 'words'] as const;

/**
 * Parses a URL fragment, such as `#run=found&event=135&node=ctrl2`. In place of an event, it can name the measure whose
 * highest value is wanted, as in `#peak=failoverMs`.
 */
export function viewIn(hash: string, runs: Runs): View {
  const fields = new URLSearchParams(hash.replace(/^#/, ''));
  const role = fields.get('run') ?? mainRole(runs);
  const run = runs.get(role);
  if (run === undefined)
    return { ...startOf(runs, mainRole(runs)), problem: `This report has no run "${role}".` };
  const [from = NaN, to = NaN] = (fields.get('zoom') ?? '').split('..').map(Number);
  const view: View = {
    ...startOf(runs, role),
    inspected: fields.get('state'),
    peak: fields.get('peak'),
    zoom: from < to && Number.isFinite(to - from) ? { from, to } : null,
    filter: FILTER_KEYS.reduce((filter, key) => ({ ...filter, [key]: fields.get(key) ?? '' }), NO_FILTER),
  };
  const [named, measure] = [fields.get('event'), view.peak];
  if (named === null && measure === null) return view;
  const event = named === null ? peakOf(run, measure) : Number(named);
  if (Number.isInteger(event) && event >= 1 && event <= run.eventCount) return { ...view, event };
  return {
    ...view,
    problem: `This run has no ${named === null ? `measure "${measure}"` : `event "${named}"`}.`,
  };
}

/** Formats a view as a URL fragment, without the parts that have their defaults. */
export function hashOf({ role, event, inspected, zoom, filter, peak }: View, runs: Runs): string {
  const fields = [
    ['run', role === mainRole(runs) ? '' : role],
    ['event', String(event)],
    ['peak', peak ?? ''],
    ['state', inspected ?? ''],
    ['zoom', zoom === null ? '' : `${Math.round(zoom.from)}..${Math.round(zoom.to)}`],
    ...FILTER_KEYS.map((key) => [key, filter[key]]),
  ];
  return `#${new URLSearchParams(fields.filter(([, value]) => value !== '')).toString()}`;
}

/** Returns the event that has ended a measure's highest value, or else the last one before that end. It is 0 without a value. */
export function peakOf(run: DecodedRun, measure: string | null): number {
  const peak = run.peaks.find((each) => each.measure === measure);
  return peak === undefined ? 0 : (peak.event ?? eventAt(run, peak.at));
}

/** Returns the role of the run that explains the failure best: the shrunk run if there is one. */
function mainRole(runs: Runs): string {
  return runs.has('shrunk') ? 'shrunk' : 'found';
}

/** Returns the initial view of a run: its violation, or else the first fault after which a member is up, or else the end. */
export function startOf(runs: Runs, role: string): View {
  const run = runs.get(role);
  const event =
    run?.run.violation?.event ?? run?.faultSpans.find((fault) => firstUp(run, fault.event) >= 0)?.event;
  const within = Math.max(1, Math.min(event ?? Infinity, run?.eventCount ?? 1));
  return { role, event: within, inspected: null, zoom: null, filter: NO_FILTER, peak: null };
}

/** Returns the index of the node whose state is shown. An event of no node, such as a fault, shows a member that is up. */
export function inspectedIn(run: DecodedRun, { event, inspected }: View): number {
  const chosen = run.nodes.findIndex(({ name }) => name === inspected);
  return [chosen, run.nodeOf[event] ?? -1, firstUp(run, event)].find((node) => node >= 0) ?? 0;
}

function firstUp({ nodes, states }: DecodedRun, event: number): number {
  return states.findIndex(
    (state, node) => nodes[node]?.isMember === true && plainAt(valueAt(state, ['is']), event) === 'up',
  );
}
