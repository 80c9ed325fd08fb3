import { toPortable } from './portable-json.ts';
import { digestOfText } from './rolling-hash.ts';

/** More kinds than these share one random stream on each link. */
const MAX_KINDS = 100;

/** The kinds of message of a run: those that are known beforehand, and the others as they occur, by their `kind`. */
export class PayloadKinds {
  /** As long from the start as it will ever be: the world counts on it. */
  readonly names: readonly string[];
  private readonly found: string[];
  private readonly positions = new Map<string, number>();

  constructor(known: readonly string[]) {
    this.found = Array.from({ length: Math.max(MAX_KINDS, known.length + 1) }, (_, at) => known[at] ?? '');
    this.found[this.found.length - 1] = 'other';
    this.names = this.found;
    known.forEach((name, at) => this.positions.set(name, at));
  }

  /** The position of a payload's kind in {@link names}. */
  of(payload: unknown): number {
    const name = kindOfPayload(payload);
    const known = this.positions.get(name);
    if (known !== undefined) return known;
    const at = Math.min(this.positions.size, this.found.length - 1);
    this.positions.set(name, at);
    if (at < this.found.length - 1) this.found[at] = name;
    return at;
  }
}

/** What a payload calls itself. */
export function kindOfPayload(payload: unknown): string {
  if (typeof payload !== 'object' || payload === null || !('kind' in payload)) return 'message';
  return typeof payload.kind === 'string' ? payload.kind : 'message';
}

/** An integer that depends on all that a payload says, and on nothing else: not on the order of its keys. */
export function digestOfPayload(payload: unknown): number {
  return digestOfText(JSON.stringify(toPortable(payload)));
}
