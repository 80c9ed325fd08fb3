import type { NodeIndex } from '../../../sim/index.ts';
import type { LogNote } from '../runtime/labels/log-lines.ts';
import { readableLine } from '../runtime/labels/log-lines.ts';
import { shorten } from '../runtime/labels/short-text.ts';
import type { EndNote, StartNote } from '../runtime/termination.ts';

const MAX_LINES = 4;

/** Keeps each program's latest log lines, and the lines that it logged before it exited with an error. */
export class LogTail {
  private readonly recent = new Map<NodeIndex, string[]>();
  private readonly atExit = new Map<NodeIndex, readonly string[]>();

  onStart(node: NodeIndex): void {
    this.recent.delete(node);
  }

  onNote(node: NodeIndex, observed: unknown): void {
    const note = observed as LogNote | EndNote | StartNote | null;
    if (note?.kind === 'start') this.onStart(node);
    if (note?.kind === 'end' && note.signal === null && note.exitCode !== 0)
      this.atExit.set(node, this.recent.get(node) ?? []);
    if (note?.kind !== 'log') return;
    const texts = this.recent.get(node) ?? [];
    if (texts.push(note.text) > MAX_LINES) texts.shift();
    this.recent.set(node, texts);
  }

  /** Returns the last log lines before the node's latest failed exit, without stack frames. */
  beforeExit(node: NodeIndex): readonly string[] {
    return lastLines(this.atExit.get(node));
  }

  /** Returns the last log lines since the node's program started, without stack frames and duplicates. */
  latest(node: NodeIndex): readonly string[] {
    return [...new Set(lastLines(this.recent.get(node)))];
  }

  /** Whether the node's program has ever exited with an error. */
  hasFailed(node: NodeIndex): boolean {
    return this.atExit.has(node);
  }
}

function lastLines(texts: readonly string[] = []): readonly string[] {
  return texts.flatMap((text) => linesOf(text).slice(0, 2)).slice(-MAX_LINES);
}

/** Splits a log entry into shortened lines, omitting stack frames and lines without words. */
export function linesOf(text: string): readonly string[] {
  return readableLine(text)
    .split('\n')
    .filter((line) => /\w/.test(line) && !/^\s+at /.test(line))
    .map((line) => shorten(line.trim()));
}
