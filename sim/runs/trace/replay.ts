import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { RunResult, RunSpec, TraceEvent } from '../../world/spec/run-spec.ts';
import { createWorld } from '../../world/run.ts';
import type { World } from '../../world/world.ts';
import { footerOf } from './trace-format.ts';
import type { Trace, TraceFooter, TraceHeader } from './trace-format.ts';
import { toPortable } from '../../primitives/values/portable-json.ts';
import { traceLine } from '../../primitives/values/trace-line.ts';
import type { Violation } from '../../checks/property/violation.ts';
import { matchesRecorded, withheldLike } from './withheld-bytes.ts';

/** The first difference between a replay and its trace. */
export interface Divergence {
  /** The line of the trace, counted from 1. */
  readonly line: number;
  /** The recorded text, or `the end of the run` if the trace has no more events. */
  readonly expected: string;
  /** The text that the replay produced instead. */
  readonly seen: string;
}

/** The outcome of replaying a trace. */
export interface Replay {
  /** The first difference, or null if every line was reproduced, including the footer. */
  readonly divergence: Divergence | null;
  /** The result with the current code. The replay runs to its end even if it diverges. */
  readonly result: RunResult;
}

/** A replay in progress, which the caller executes event by event. */
export interface ReplayInProgress<T extends ProcessTypes> {
  /** The world, which the caller steps until the run is over. */
  readonly world: World<T>;
  /** Returns the outcome, after the run is over. */
  readonly finish: () => Replay;
}

/** Replays a trace from its header, and compares the run with it line by line. See {@link beginReplay}. */
export function replayTrace<T extends ProcessTypes>(
  trace: Trace,
  specOf: (header: TraceHeader) => RunSpec<T>,
): Replay {
  const { world, finish } = beginReplay(trace, specOf);
  while (world.step());
  return finish();
}

/**
 * Sets up the replay of a trace, which is compared with it line by line. `specOf` builds the run from the
 * header's scenario, seed, plan and configuration. If that spec has a trace sink, the sink receives every
 * event too. `onHidden` receives each line of which the trace has only a part.
 */
export function beginReplay<T extends ProcessTypes>(
  trace: Trace,
  specOf: (header: TraceHeader) => RunSpec<T>,
  onHidden?: (line: string) => void,
): ReplayInProgress<T> {
  const spec = specOf(trace.header);
  const comparison = new TraceComparison(trace, onHidden);
  const world = createWorld<T>({
    ...spec,
    trace: {
      event(record) {
        comparison.event(record);
        return spec.trace === undefined || spec.trace.event(record);
      },
    },
  });
  return {
    world,
    finish: () => {
      const result = world.result();
      return { divergence: comparison.finish(result), result };
    },
  };
}

class TraceComparison {
  private readonly trace: Trace;
  private readonly onHidden: ((line: string) => void) | undefined;
  private next = 0;
  private divergence: Divergence | null = null;

  constructor(trace: Trace, onHidden?: (line: string) => void) {
    this.trace = trace;
    this.onHidden = onHidden;
    const { header, footer, headerDigest } = trace;
    if (footer.headerDigest !== headerDigest) {
      this.divergence = {
        line: 1,
        expected: `a header with the digest ${footer.headerDigest} that the footer names`,
        seen: `${headerDigest}: the header or the footer was edited (${traceLine(header).slice(0, 60)}…)`,
      };
    }
  }

  event(record: TraceEvent): void {
    if (this.divergence !== null) return;
    const line = this.next + 2;
    const [index, text] = [this.next, traceLine(record)];
    this.next += 1;
    if (this.trace.events.lineAt?.(index) === text) return;
    const recorded = this.trace.events.at(index);
    if (recorded === undefined) {
      this.divergence = { line, expected: 'the end of the run', seen: text };
    } else if (traceLine(recorded) !== text) {
      this.onHidden?.(text);
      const seen = withheldLike(record, recorded);
      if (!matchesRecorded(traceLine(comparableFields(seen)), traceLine(comparableFields(recorded))))
        this.divergence = { line, expected: traceLine(recorded), seen: traceLine(seen) };
    }
  }

  finish(result: RunResult): Divergence | null {
    if (this.divergence !== null) return this.divergence;
    const { events, footer } = this.trace;
    const missed = events.at(this.next);
    if (missed !== undefined) {
      return { line: this.next + 2, expected: traceLine(missed), seen: 'the end of the run' };
    }
    const { violation } = result;
    const recorded = violation === null ? null : asRecorded(violation, footer.violation);
    const seen = footerOf({ ...result, violation: recorded }, footer.headerDigest);
    const field = FOOTER_FIELDS.find((name) => !matchesRecorded(textOf(seen[name]), textOf(footer[name])));
    if (field === undefined) return null;
    return {
      line: events.count + 2,
      expected: `"${field}": ${textOf(footer[field])}`,
      seen: `"${field}": ${textOf(seen[field])}`,
    };
  }
}

/** All fields that events have: see reports/trace-format.md. */
const EVENT_FIELDS: ReadonlySet<string> = new Set([
  ...['n', 't', 'e', 'node', 'from', 'effects', 'disk', 'incarnation', 'sentAt', 'message', 'id', 'body'],
  ...['timer', 'why', 'position', 'fault', 'down', 'request'],
]);

/** The keys of the effects that only inform a reader, and that a trace may lack. */
const INFORMATIONAL_KEYS = ['did', 'since', 'stack', 'where', 'role', 'discarded'];

/**
 * Returns the part of an event that a replay compares. It omits informational effects, and fields that a later
 * version or a tool has added.
 */
function comparableFields(event: TraceEvent): object {
  const fields = Object.entries(event)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([name, value]): readonly (readonly [string, unknown])[] => {
      if (!EVENT_FIELDS.has(name)) return [];
      if (name !== 'effects' || !Array.isArray(value)) return [[name, value]];
      const effects = (value as readonly object[]).filter(
        (effect) => !INFORMATIONAL_KEYS.some((key) => key in Object(effect)),
      );
      return effects.length === 0 ? [] : [[name, effects]];
    });
  return Object.fromEntries(fields);
}

const FOOTER_FIELDS: readonly (keyof TraceFooter)[] = ['events', 'hash', 'verdict', 'violation', 'measures'];

function textOf(value: unknown): string {
  return JSON.stringify(toPortable(value));
}

/** Returns a violation without the optional fields that the recorded one lacks. */
function asRecorded(violation: Violation, recorded: Violation | null): Violation {
  const kept = { ...violation };
  const texts = ['cause', 'remedy', 'pattern', 'protects'] as const;
  const references = ['evidence', 'since', 'sinceEvent', 'request'] as const;
  for (const field of [...texts, ...references]) if (recorded?.[field] === undefined) delete kept[field];
  return kept;
}
