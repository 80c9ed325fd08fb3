import { SECOND, nodesOfFault } from '../../sim/index.ts';
import type { Fault, Micros, Narrator, StoryEntry, TraceEvent } from '../../sim/index.ts';
import { formatFault } from '../../sim/format/text/fault.ts';
import { formatPauseIn } from '../failure/fired-faults.ts';
import { effectsOf } from '../failure/trace-fields.ts';
import type { Vocabulary } from '../text/vocabulary.ts';

/** One line of the story of a run. */
export interface StoryLine {
  /** The number of the first event that the line tells, and its time. */
  readonly event: number;
  readonly at: Micros;
  readonly isFault: boolean;
  /** The nodes that did it, or that the fault names. */
  readonly nodes: readonly string[];
  readonly text: string;
}

/** The lines of a story, and the details that it omits because of its length. */
export interface RunStory {
  readonly lines: readonly StoryLine[];
  readonly omitted: readonly StoryLine[];
}

/** Nodes that do the same within this time share a line. */
const SAME_TIME = 3 * SECOND;

/** A story with more lines than this omits its details. */
const MAX_DETAILED_LINES = 60;

interface OpenLine extends StoryLine {
  readonly nodes: string[];
  readonly isDetail: boolean;
}

/** Tells a run in a few dozen lines: its faults, its restarts, and the notes that the system has words for. */
export class Storyteller {
  private readonly vocabulary: Vocabulary;
  private readonly narrator: Narrator | undefined;
  private readonly lines: OpenLine[] = [];
  /** The latest line with each text. */
  private readonly latest = new Map<string, OpenLine>();
  /** The number of the last event in which a fault has named each node. */
  private readonly lastHit = new Map<string, number>();
  private readonly told = new Set<string>();
  private last: TraceEvent | undefined;

  constructor(vocabulary: Vocabulary) {
    this.vocabulary = vocabulary;
    this.narrator = vocabulary.story?.();
  }

  /** Takes the next event of the run, and returns the narrator's entries about it. */
  add(event: TraceEvent): readonly StoryEntry[] {
    this.last = event;
    const effects = effectsOf(event);
    const node = String(event['node']);
    const narrated: StoryEntry[] = [];
    if (!effects.some((effect) => 'skipped' in effect)) this.addInput(event);
    for (const effect of effects) {
      const { note, did, down, reason, isolated } = effect;
      const logged = 'role' in effect ? { kind: 'role-change', ...effect } : (note ?? did);
      const pause = formatPauseIn(effect);
      if (pause !== undefined) this.tellFault(event, [node], { text: this.withRoles(pause, [node]) });
      this.tellHit(event, down, typeof reason === 'string' ? `went down: ${reason}` : 'went down');
      this.tellHit(event, isolated, 'got isolated');
      if (typeof down === 'string') this.narrator?.onReset?.(down, event.t);
      if (note !== undefined && this.vocabulary.isFault?.(note) === true)
        this.tellFault(event, [node], { text: `${node} ${this.vocabulary.note(note)}` });
      else if (note !== undefined && this.vocabulary.isLoss?.(note) === true)
        this.tell(event, node, { text: this.vocabulary.note(note) });
      else if (logged !== undefined)
        for (const entry of this.narrator?.entries(logged, node, event.t) ?? []) {
          this.tell(event, entry.node ?? node, entry);
          narrated.push(entry);
        }
    }
    return narrated;
  }

  /** Returns the story of the events so far, or of those lines that `isWanted` selects. */
  story(isWanted: (line: StoryLine) => boolean = () => true): RunStory {
    const all = [...this.lines, ...this.unfinishedLines()].filter(isWanted);
    const linesThat = (areOmitted: boolean): StoryLine[] =>
      all
        .filter(({ isDetail }) => (isDetail && all.length > MAX_DETAILED_LINES) === areOmitted)
        .map(({ isDetail: _, ...line }) => line);
    return { lines: linesThat(false), omitted: linesThat(true) };
  }

  /** Tells an event that is a fault, the end of one, or the start of a node. */
  private addInput(event: TraceEvent): void {
    const { e: kind, t } = event;
    if (kind === 'recovery') this.tellFault(event, [], { text: 'all faults end' });
    if (kind === 'start') this.narrator?.onReset?.(String(event['node']), t);
    if (kind === 'start' && t > 0) {
      const disk = String(event['disk']);
      this.tell(event, String(event['node']), {
        text: disk === 'durable' ? 'restarted' : `started, disk ${disk}`,
      });
    }
    if (kind !== 'fault' && kind !== 'fault-end') return;
    const fault = event['fault'] as Fault;
    // The node's own start follows.
    if (fault.kind === 'start') return;
    const isArmed = 'when' in fault && fault.when !== undefined;
    // It is told when it begins.
    if (isArmed && fault.kind === 'pause') return;
    const nodes = nodesOfFault(fault);
    const text = `${kind === 'fault' ? '' : 'end of: '}${formatFault(fault)}`;
    const isDetail = isArmed || kind === 'fault-end';
    this.tellFault(event, nodes, { text: isDetail ? text : this.withRoles(text, nodes), isDetail });
  }

  /** Tells what has hit a node, if any. The line of a fault already says so, unless it has waited for a trigger. */
  private tellHit(event: TraceEvent, node: unknown, text: string): void {
    if (typeof node === 'string' && event.e !== 'fault')
      this.tell(event, node, { text: this.withRoles(text, [node]) });
  }

  /** Adds the roles of the nodes that something has hit to its text. */
  private withRoles(text: string, nodes: readonly string[]): string {
    const roles = [...new Set(nodes)].flatMap((node) => {
      const role = this.narrator?.roleOf?.(node);
      return role === undefined ? [] : [`${node} was ${role}`];
    });
    return roles.length === 0 ? text : `${text} (${roles.join(', ')})`;
  }

  private unfinishedLines(): OpenLine[] {
    if (this.last === undefined) return [];
    const { n: event, t: at } = this.last;
    return (this.narrator?.unfinished?.(at) ?? []).map(({ node, text, isDetail = false }) => {
      return { event, at, isFault: false, nodes: node === undefined ? [] : [node], text, isDetail };
    });
  }

  private tellFault(
    { n, t }: TraceEvent,
    nodes: readonly string[],
    { text, isDetail = false }: StoryEntry,
  ): void {
    for (const node of nodes) this.lastHit.set(node, n);
    this.lines.push({ event: n, at: t, isFault: true, nodes: [...nodes], text, isDetail });
  }

  private tell({ n, t }: TraceEvent, node: string, entry: StoryEntry): void {
    const { text, once, isDetail = false } = entry;
    if (once !== undefined) {
      const fact = JSON.stringify([once, text]);
      if (this.told.has(fact)) return;
      this.told.add(fact);
    }
    const same = this.latest.get(text);
    // A shared line must not come before the fault that has led to it.
    const isRecent =
      same !== undefined && t - same.at <= SAME_TIME && same.event >= (this.lastHit.get(node) ?? 0);
    if (isRecent && entry.isTimed !== true && !same.nodes.includes(node)) {
      same.nodes.push(node);
      return;
    }
    const line = { event: n, at: t, isFault: false, nodes: [node], text, isDetail };
    this.lines.push(line);
    this.latest.set(text, line);
  }
}
