import { toPortable } from './portable-json.ts';
import { digestOfText } from './rolling-hash.ts';

/** The maximum number of message kinds. All further kinds share one random stream on each link. */
const MAX_KINDS = 100;

/**
 * Assigns an index to each message kind of a run: first to the declared kinds, and then to the others as they
 * occur.
 */
export class PayloadKinds {
  /**
   * The name of each kind by index. The list has its final length from the start, because the world relies on
   * that.
   */
  readonly names: readonly string[];
  private readonly found: string[];
  private readonly positions = new Map<string, number>();

  constructor(known: readonly string[]) {
    this.found = Array.from({ length: Math.max(MAX_KINDS, known.length + 1) }, (_, at) => known[at] ?? '');
    this.found[this.found.length - 1] = 'other';
    this.names = this.found;
    known.forEach((name, at) => this.positions.set(name, at));
  }

  /** Returns the index of a payload's kind in {@link names}. */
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

/** Returns a payload's `kind` field, or `message` if it has none. */
export function kindOfPayload(payload: unknown): string {
  if (typeof payload !== 'object' || payload === null || !('kind' in payload)) return 'message';
  return typeof payload.kind === 'string' ? payload.kind : 'message';
}

/** The name of a payload that has no kind. */
export const UNNAMED = 'message';

/** Names the kind of a message, request, response or note: by its field `kind` or `type`, or by itself if it is one word. */
export function nameOfPayload(payload: unknown): string {
  const kind = kindOfPayload(payload);
  if (kind !== UNNAMED) return kind;
  const word = typeof payload === 'object' && payload !== null && 'type' in payload ? payload.type : payload;
  return typeof word === 'string' && /^[a-z][a-z_-]{0,30}$/i.test(word) ? word : UNNAMED;
}

/** Returns a 32-bit digest of a payload's whole content. It does not depend on the order of keys. */
export function digestOfPayload(payload: unknown): number {
  return digestOfText(JSON.stringify(toPortable(payload)));
}
