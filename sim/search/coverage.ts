import type { ProcessTypes } from '../primitives/process/process.ts';
import type { Watch } from '../checks/property/property.ts';
import { kindOfPayload } from '../primitives/values/payloads.ts';
import type { SearchSubject } from './search-subject.ts';

/** The state labels, message kinds and timers that occurred in a search or a run. Each list is sorted. */
export interface Coverage {
  /** Labels of node states, with `N` for each number. */
  readonly labels: readonly string[];
  /** Kinds of the messages that were sent. */
  readonly messages: readonly string[];
  /** Names of the timers that fired. */
  readonly timers: readonly string[];
}

const KINDS = ['labels', 'messages', 'timers'] as const;

/** A string field whose value matches this pattern is treated as an enumeration. */
const WORD = /^[a-z][a-z_-]{0,39}$/i;

/** Collects a {@link Coverage}. */
export class CoverageSet {
  private readonly subject: SearchSubject;
  private readonly names = {
    labels: new Set<string>(),
    messages: new Set<string>(),
    timers: new Set<string>(),
  };

  constructor(subject: SearchSubject) {
    this.subject = subject;
  }

  get coverage(): Coverage {
    const { labels, messages, timers } = this.names;
    return { labels: [...labels].sort(), messages: [...messages].sort(), timers: [...timers].sort() };
  }

  /** Collects the labels and messages of a run. */
  readonly watch: Watch<ProcessTypes> = () => ({
    onStep: (_node, before, after) => {
      if (after !== before) this.addState(after);
    },
    onSend: (_from, _to, payload) => this.addMessage(payload),
  });

  addState(state: unknown): void {
    for (const label of this.labelsOf(state)) this.names.labels.add(label.replace(/\d+/g, 'N'));
  }

  addMessage(payload: unknown): void {
    this.names.messages.add(kindOfPayload(payload));
  }

  addTimer(node: number, timer: number): void {
    const name = this.subject.nodes[node]?.process.timers[timer];
    if (name !== undefined) this.names.timers.add(name);
  }

  addAll(coverage: Coverage): void {
    for (const kind of KINDS) for (const name of coverage[kind]) this.names[kind].add(name);
  }

  clear(): void {
    for (const kind of KINDS) this.names[kind].clear();
  }

  /**
   * Returns a state's labels: the system's own label or, if it defines none, the state's single-word fields,
   * such as `phase: committed`.
   */
  private labelsOf(state: unknown): readonly string[] {
    const { label } = this.subject;
    if (state === undefined) return [];
    if (label === undefined) {
      if (typeof state !== 'object' || state === null) return isWord(state) ? [state] : [];
      return Object.keys(state)
        .sort()
        .flatMap((key) => {
          const value: unknown = Reflect.get(state, key);
          return isWord(value) ? [`${key}: ${value}`] : [];
        });
    }
    try {
      const text: unknown = label(state);
      return typeof text === 'string' && text !== '' ? [text] : [];
    } catch {
      // A label only describes a state, and must not change a verdict.
      return [];
    }
  }
}

function isWord(value: unknown): value is string {
  return typeof value === 'string' && WORD.test(value);
}

/**
 * Returns what a search did not cover, among the labels and messages that occur in seeded runs and the timers
 * that the system declares.
 */
export function missedBy(searched: Coverage, seeds: Coverage, { nodes }: SearchSubject): Coverage {
  const without = (all: readonly string[], known: readonly string[]): readonly string[] => {
    const missed = new Set(all);
    for (const name of known) missed.delete(name);
    return [...missed].sort();
  };
  return {
    labels: without(seeds.labels, searched.labels),
    messages: without(seeds.messages, searched.messages),
    timers: without(
      nodes.flatMap(({ process }) => process.timers),
      searched.timers,
    ),
  };
}
