import { formatList } from '../../sim/format/text/enumeration.ts';
import { MOST_PARTS, lengthOf } from '../../sim/index.ts';
import {
  formatCount,
  duration,
  durationOfMicros,
  minuteAndSecond,
} from '../../sim/format/text/number-format.ts';
import type { PageWait } from '../page/page-data.ts';
import type { ExplainedPart, ExplainedWait, Explanation, OpenWait } from '../run/explanation.ts';
import { seedText } from '../seed.ts';
import { wrapHanging, formatHeading } from './columns.ts';
import type { Paint } from './paint.ts';
import { SUMMARY_WIDTH, summaryFacts } from './summary-facts.ts';
import { scenarioTitle } from '../text/scenario-title.ts';

/** The maximum number of clients that are named. */
const MAX_NAMES = 3;

/** Formats the explanation of clients' waits for the terminal. */
export function explanationReport(explanation: Explanation, paint: Paint): string[] {
  const { seed } = explanation;
  return [
    ...formatHeading(verdictOf(explanation, paint), `${scenarioTitle(explanation)}, seed ${seedText(seed)}`),
    ...summaryFacts(explanationFacts(explanation), paint.dim),
  ];
}

/** Returns the rows of an explanation, each labelled with the time at which the wait began. */
function explanationFacts({
  usual,
  waits,
  open,
  runs,
  realMs,
  ending,
}: Explanation): (readonly [string, readonly string[]])[] {
  const tried = `${formatCount(runs, 'run')} in ${duration(realMs)}`;
  const left = ending === 'interrupted' ? 'interrupted' : 'time limit reached: raise it with explain --for';
  return [
    ...byCause(waits).map(
      ([wait, ...others]) => [minuteAndSecond(wait.from), linesOf(wait, others)] as const,
    ),
    ...open.map(
      (time) => [minuteAndSecond(time.from), wrapHanging(formatOpen(time), SUMMARY_WIDTH)] as const,
    ),
    ['usual', usual === null ? [] : wrapHanging(formatUsual(usual), SUMMARY_WIDTH)],
    ['tried', [ending === 'complete' ? tried : `${tried}; ${left}`]],
  ];
}

/** Converts the explanation of clients' waits to the form that the HTML report embeds. */
export function waitsOfPage({ waits, open }: Explanation): readonly PageWait[] {
  return [
    ...waits.map((wait) => ({
      from: wait.from,
      until: wait.until,
      words: sentencesOf(wait).join('; '),
      causes: wait.because === 'parts' ? wait.parts.map(({ at, words }) => ({ at, words })) : [],
    })),
    ...open.map((time) => ({
      from: time.from,
      until: time.until,
      words: formatOpen(time),
      causes: [],
    })),
  ];
}

function formatOpen(time: OpenWait): string {
  return `${formatWait(time)}: the search did not finish`;
}

function formatUsual({ start, outage, answer: latency }: NonNullable<Explanation['usual']>): string {
  if (start === Infinity) return 'even without faults, no client is served';
  return `without faults, the longest outage is ${durationOfMicros(outage)}, and the max latency is ${durationOfMicros(latency)}`;
}

function verdictOf({ usual, waits, open, ending }: Explanation, paint: Paint): string {
  const found = waits.filter(({ because }) => because === 'parts' || because === 'no-fault').length;
  const all = waits.length + open.length;
  if (all > 0) {
    const none = open.length > 0 ? 'UNDECIDED' : 'NOT EXPLAINED';
    return `${paint.bold(found > 0 ? 'EXPLAINED' : none)}  ${paint.bold(`${found} of ${formatCount(all, 'wait')}`)}`;
  }
  if (usual === null && ending !== 'complete') return `${paint.bold('UNDECIDED')}  no results yet`;
  return `${paint.bold('NO WAIT')}  no client waited longer than without faults`;
}

/** Groups the waits that have the same causes. */
function byCause(waits: readonly ExplainedWait[]): (readonly [ExplainedWait, ...ExplainedWait[]])[] {
  const groups = new Map<string, [ExplainedWait, ...ExplainedWait[]]>();
  for (const wait of waits) {
    const parts = wait.parts.map(({ fault, position }) => `${fault === undefined} ${position}`).sort();
    const key = wait.because === 'parts' ? parts.join() : `${wait.because} ${wait.from}`;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [wait]);
    else group.push(wait);
  }
  return [...groups.values()];
}

/** Formats a wait with its causes. `others` are further waits with the same causes. */
function linesOf(wait: ExplainedWait, others: readonly ExplainedWait[]): string[] {
  const [what = '', ...proof] = sentencesOf(wait);
  const causes = wait.because === 'chance' || wait.parts.length > MOST_PARTS ? [] : wait.parts;
  return [
    ...wrapHanging(
      causes.length === 0 || wait.because === 'unknown' ? what : `${what}, because of`,
      SUMMARY_WIDTH,
    ),
    ...causes.flatMap((part) => wrapHanging(formatPart(part), SUMMARY_WIDTH)),
    ...proof.flatMap((sentence) => wrapHanging(sentence, SUMMARY_WIDTH)),
    ...(others.length === 0
      ? []
      : wrapHanging(
          `the same for ${others.map((other) => `${durationOfMicros(lengthOf(other))} from ${minuteAndSecond(other.from)}`).join(', for ')}`,
          SUMMARY_WIDTH,
        )),
  ];
}

function formatPart({ at, words, roles = {} }: ExplainedPart): string {
  const those = Object.entries(roles).map(([node, role]) => `${node} is ${role}`);
  return `${minuteAndSecond(at)}  ${words}${those.length === 0 ? '' : ` (${those.join(', ')})`}`;
}

/** Returns a sentence that describes a wait, followed by the evidence for its causes. */
function sentencesOf(wait: ExplainedWait): string[] {
  const { because, parts, since, again, left, remedies: hints } = wait;
  const what = formatWait(wait);
  if (because === 'chance')
    return [`${what}: timing-dependent; with other delays the same faults do not cause it`];
  if (because === 'no-fault')
    return [
      `${what}: no fault is needed, the settings alone cause it`,
      again.of === 0
        ? 'the same seed has this wait without any fault'
        : `${again.times} of ${again.of} runs without any fault have a wait about as long`,
      ...formatHints(hints),
    ];
  const isOpen = because === 'unknown';
  const open = `${what}: not explained by ${MOST_PARTS} faults or fewer`;
  if (isOpen && (parts.length === 0 || parts.length > MOST_PARTS)) return [open];
  const percent = Math.round(100 * left);
  const rest = percent === 0 ? 'nothing' : `${percent} %`;
  const [these, them] = parts.length === 1 ? ['this', 'it'] : ['these', 'them'];
  const from = since === null ? '' : ` from ${minuteAndSecond(since)}`;
  return [
    isOpen ? `${open}, of which these matter most` : what,
    `with only ${these}${from}, the wait recurs in ${again.times} of ${again.of} reruns`,
    `without ${them}, ${rest} remains`,
    ...formatHints(hints),
  ];
}

function formatHints(hints: ExplainedWait['remedies']): string[] {
  const helps = hints.map(({ setting, value, isTime, isDefault }) => {
    const shown = isTime ? durationOfMicros(Number(value)) : String(value);
    return `\`${setting}\` at ${shown}${isDefault ? ', its default' : ''}`;
  });
  return helps.length === 0 ? [] : [`prevented by ${helps.join('; or ')}`];
}

function formatWait({ kind, clients, ...time }: OpenWait): string {
  const long = durationOfMicros(lengthOf(time));
  const others = clients.length > MAX_NAMES ? [`${clients.length - MAX_NAMES} more`] : [];
  const whom = formatList([...clients.slice(0, MAX_NAMES), ...others]);
  if (kind === 'late') return `slow responses for ${long} to ${whom}`;
  // Many short waits can add up to a time in which nobody was served.
  return clients.length === 0 ? `no client served for ${long}` : `${whom} not served for ${long}`;
}
