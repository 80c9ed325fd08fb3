/** A response, a line of the log, a cluster event or a list. */
export type Output = Readonly<Record<string, unknown>>;

/** One way to falsify one field of one kind of output. */
export interface Corruption {
  /** A path such as `event.peers[].addr`, or {@link WHOLE}. */
  readonly field: string;
  readonly how: string;
  /** Returns what the outside gets instead, or null if this output stays as it is. */
  apply(output: Output, context: CorruptionContext): readonly Output[] | null;
}

/** What a corruption needs in order to choose another value that is valid. */
export interface CorruptionContext {
  readonly controllers: number;
  /** Returns the codes that a field has had in any run. */
  codesOf(field: string): readonly string[];
}

/** Stands for the output as a whole, which can be dropped, repeated or made vague. */
export const WHOLE = '(whole)';

const DISCRIMINANTS = new Set(['kind', 'eventType', 'verb']);
const NODES = new Set(['id', 'node', 'leader', 'from', 'to', 'target', 'source']);
const TIMES = /^(at|age|since|length|silentFor|timeSinceLeader|evidenceAge|lastCheck.*)$/;
const TEXTS = new Set([
  'addr',
  'address',
  'url',
  'version',
  'found',
  'remedy',
  'message',
  'allow',
  'deployment',
]);
const VAGUE = new Set(['TIMEOUT', 'NO_LEADER', 'UNKNOWN_OUTCOME']);

/** Returns the corruptions that apply to an output. `onCode` gets each value of its enumerations. */
export function corruptionsOf(
  output: Output,
  isLogged: boolean,
  onCode: (field: string, code: string) => void,
): Corruption[] {
  const all: Corruption[] = [{ field: WHOLE, how: 'dropped', apply: () => [] }];
  if (isLogged) all.push({ field: WHOLE, how: 'repeated', apply: (each) => [each, each] });
  const code = codeOf(output);
  if (vague(output) !== null && !VAGUE.has(code)) {
    const apply = (each: Output): Output[] | null => (codeOf(each) === code ? [vague(each) ?? each] : null);
    all.push({ field: WHOLE, how: `vague in place of ${code}`, apply });
  }
  for (const [field, value] of fieldsOf(output, '')) {
    const name = field.slice(field.lastIndexOf('.') + 1);
    if (typeof value === 'string' && !TEXTS.has(name)) onCode(field, value);
    const [how, change] = changeOf(field, name, value);
    const path = field.replaceAll('[]', '.[]').split('.');
    const apply: Corruption['apply'] = (each, context) => {
      const changed = updated(each, path, (old) => change(old, context));
      return changed === each ? null : [changed as Output];
    };
    all.push({ field, how, apply });
  }
  return all;
}

type Change = (value: unknown, context: CorruptionContext) => unknown;

function changeOf(field: string, name: string, value: unknown): readonly [how: string, change: Change] {
  if (Array.isArray(value)) return ['emptied', (old) => (Array.isArray(old) && old.length > 0 ? [] : old)];
  if (typeof value === 'boolean') return ['flipped', (old) => old !== true];
  if (typeof value === 'number') {
    if (name === 'status') return ['swapped', (old) => (old === 200 ? 429 : 200)];
    if (NODES.has(name)) return ['another node', (old, { controllers }) => (Number(old) + 1) % controllers];
    return TIMES.test(name)
      ? ['10 s more', (old) => Number(old) + 10_000_000]
      : ['1 more', (old) => Number(old) + 1];
  }
  if (TEXTS.has(name)) return ['emptied', () => ''];
  const swap: Change = (old, context) => {
    const others = context.codesOf(field).filter((code) => code !== old && !VAGUE.has(code));
    return old === value ? (others.find((code) => code > String(old)) ?? others[0] ?? 'OTHER') : old;
  };
  return [`another code than ${String(value)}`, swap];
}

/** Yields each scalar and each list in a value, with its path. */
function* fieldsOf(value: unknown, path: string): Generator<readonly [string, unknown]> {
  if (value === null || value === undefined) return;
  if (typeof value !== 'object' || Array.isArray(value)) yield [path, value];
  if (Array.isArray(value)) for (const item of value) yield* fieldsOf(item, `${path}[]`);
  else if (typeof value === 'object')
    for (const [key, inner] of Object.entries(value))
      if (!DISCRIMINANTS.has(key)) yield* fieldsOf(inner, path === '' ? key : `${path}.${key}`);
}

/** Returns a copy in which all values at a path are changed, or the value itself if none changes. */
function updated(
  value: unknown,
  [key, ...rest]: readonly string[],
  change: (value: unknown) => unknown,
): unknown {
  if (value === null || value === undefined) return value;
  if (key === undefined) return change(value);
  if (Array.isArray(value)) {
    const items = value.map((item) => updated(item, rest, change));
    return items.every((item, at) => item === value[at]) ? value : items;
  }
  const old = (value as Output)[key];
  const inner = updated(old, rest, change);
  return inner === old ? value : { ...(value as Output), [key]: inner };
}

/** Returns the answer that says nothing in place of a definite one, or null if this kind of output has none. */
function vague(output: Output): Output | null {
  const refusal = { code: 'TIMEOUT', found: 'no response in time', remedy: 'Ask again.' };
  const kind = String(output['kind']);
  if (['session', 'result', 'answer', 'refused'].includes(kind))
    return { kind: 'refused', tag: output['tag'], reason: 'UNKNOWN_OUTCOME', leader: null };
  if (['joined', 'operated', 'operator-wish'].includes(kind))
    return { ...output, outcome: { kind: 'refused', refusal } };
  return kind === 'join-ended'
    ? { ...output, outcome: refusal.code, found: refusal.found, remedy: refusal.remedy }
    : null;
}

function codeOf(output: Output): string {
  const { reason, outcome } = output as {
    reason?: string;
    outcome?: string | { refusal?: { code: string } };
  };
  return reason ?? (typeof outcome === 'string' ? outcome : (outcome?.refusal?.code ?? 'success'));
}
