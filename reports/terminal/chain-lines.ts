import { formatCount, moment } from '../../sim/format/text/number-format.ts';
import type { ChainStep, NodeFieldList } from '../failure/chain-steps.ts';
import type { CodeLine } from '../failure/code-line.ts';
import type { WaitClue } from '../failure/wait-clue.ts';
import { codeLines } from './code-lines.ts';
import type { Cell } from './columns.ts';
import { TERMINAL_WIDTH, columns } from './columns.ts';
import type { Paint } from './paint.ts';
import { stateLines } from './state-lines.ts';
import { stepLines } from './step-lines.ts';
import type { StepForm } from './step-lines.ts';
import { waitLines, withFewerEntries } from './wait-lines.ts';

/** What is shown of a chain. */
interface Layout {
  readonly form: StepForm;
  readonly omitted: ReadonlySet<ChainStep>;
  readonly states: readonly NodeFieldList[];
  readonly code: readonly CodeLine[];
  readonly clues: readonly WaitClue[];
}

/** The number of source lines, and of steps beside those of the plan, that stay until little else is left. */
const FEW = 3;

/** The number of steps beside those of the plan that matter more than the details of any. */
const MANY = 10;

const COLUMNS = [
  { title: '', align: 'right' },
  { title: '', align: 'left' },
  { title: '', align: 'left' },
] as const;

/**
 * Formats a causal chain with its states and source lines, in the fullest layout that fits into `maxLines`. The steps
 * of the plan and the last step are never omitted. With `isNumbered`, steps show their ordinal instead of their time.
 */
export function chainLines(
  chain: readonly ChainStep[],
  paint: Paint,
  maxLines = Infinity,
  isNumbered = false,
): string[] {
  const names = chain.map(({ node, isDeadline }) => node ?? (isDeadline === true ? '' : 'fault'));
  const times = chain.map(({ at }, i) => (isNumbered ? String(i + 1) : moment(at)));
  const width = Math.max(20, TERMINAL_WIDTH - 2 - widest(times) - 2 - widest(names) - 2);
  const rowsIn = (form: StepForm): Cell[][][] =>
    chain.map((step, i) => {
      const [time = '', name = ''] = [times[i], names[i]];
      const labels = [{ text: time, paint: paint.dim }, step.node ?? { text: name, paint: paint.yellow }];
      const lines = stepLines(step, form, width, i === chain.length - 1);
      return lines.map((line, j) => [...(j === 0 ? labels : ['', '']), line]);
    });
  const known: Partial<Record<StepForm, Cell[][][]>> = {};
  let [rows, below]: [Cell[][], string[]] = [[], []];
  for (const { form, omitted, states, code, clues } of layoutsOf(chain)) {
    const gap = chain.findIndex((step) => omitted.has(step));
    const all = (known[form] ??= rowsIn(form));
    rows = chain.flatMap((step, i) => {
      if (i === gap) return [['', '', `… ${formatCount(omitted.size, 'more step')}`]];
      return omitted.has(step) ? [] : (all[i] ?? []);
    });
    below = [...stateLines(states, paint), ...codeLines(code, paint), ...waitLines(clues, paint)];
    if (rows.length + below.length <= maxLines) break;
  }
  return [...columns(COLUMNS, rows, paint.bold), ...below];
}

/** Yields the layouts of a chain from the whole to the shortest, each of which gives up the least useful part. */
function* layoutsOf(chain: readonly ChainStep[]): Generator<Layout> {
  const { states = [], code = [], waitClues: clues = [] } = chain.at(-1) ?? {};
  let layout: Layout = { form: 'whole', omitted: new Set(), states, code, clues };
  const change = (part: Partial<Layout>): Layout => (layout = { ...layout, ...part });
  // A loss of data, and the step that ran the most relevant source line, stay as long as the evidence does.
  const rankOf = (step: ChainStep): number =>
    step.loss !== undefined || (step.at === code[0]?.at && step.node === code[0].node) ? 0 : (step.rank ?? 0);
  const optional = chain
    .slice(0, -1)
    .filter(({ planned }) => planned === undefined)
    .sort((a, b) => rankOf(b) - rankOf(a));
  function* omitUntil(count: number): Generator<Layout> {
    while (layout.omitted.size < count)
      yield change({ omitted: new Set(optional.slice(0, layout.omitted.size + 1)) });
  }
  function* fewerClues(min: number): Generator<Layout> {
    for (let count = layout.clues.flatMap(({ entries }) => entries).length - 1; count >= min; count -= 1)
      yield change({ clues: withFewerEntries(clues, count) });
  }
  yield layout;
  yield change({ form: 'packed' });
  yield change({ code: code.slice(0, FEW) });
  yield* omitUntil(optional.length - MANY);
  yield change({ states: states.map((state, at) => (at === 0 ? state : { ...state, details: {} })) });
  yield change({ form: 'brief' });
  yield* omitUntil(optional.length - 2 * FEW);
  yield change({ states: states.map((state) => ({ ...state, details: {} })) });
  yield change({ states: layout.states.slice(0, 1) });
  yield* omitUntil(optional.length - FEW);
  yield change({ code: code.slice(0, 1) });
  yield* fewerClues(FEW - 1);
  yield* omitUntil(optional.length);
  yield change({ form: 'bare' });
  yield* fewerClues(0);
  yield change({ code: [] });
  yield change({ states: [] });
}

function widest(texts: readonly string[]): number {
  return Math.max(0, ...texts.map((text) => text.length));
}
