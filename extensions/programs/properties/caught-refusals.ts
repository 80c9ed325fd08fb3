import { defineExcuse } from '../../../sim/index.ts';
import type {
  Claim,
  Excuse,
  Finding,
  NodeIndex,
  ProcessTypes,
  PropertyFamily,
  WorldView,
} from '../../../sim/index.ts';
import type { UnsimulatedNote } from '../go/linux/linux-process.ts';
import { NODE_ONLY_HINT } from '../node/children/missing-commands.ts';
import type { CommandNote } from '../node/children/missing-commands.ts';
import type { AddonNote } from '../runtime/addons/load-addon.ts';
import type { IgnoredNote } from '../node/unsupported/unsupported.ts';
import { startingOn } from '../runtime/current.ts';
import { programOf } from '../runtime/program-states.ts';
import { isTolerated } from '../runtime/tolerated-errors.ts';
import { NO_CRASH } from '../../../sim/checks/property/built-in.ts';
import { gap, missed } from '../../../sim/checks/property/claim.ts';
import type { Operation } from './ready-made/operations.ts';
import { ANSWERS_IN_THE_END, NO_SERVER_ERRORS } from './responses.ts';

type RefusalNote = AddonNote | CommandNote | IgnoredNote | UnsimulatedNote;

const KINDS: ReadonlySet<unknown> = new Set<RefusalNote['kind']>([
  'addon-refused',
  'api-ignored',
  'command-missing',
  'call-unsimulated',
]);

const TOLERATE_THE_LACK =
  "If the program behaves in the same way without that, name it in the program's option tolerate.";

const UNSIMULATED_HINT =
  'The call has failed, although it works on Linux, so the program may have run without a feature. docs/your-code/go.md lists what is simulated.';

/**
 * Returns the gap for what a note says that a program has lacked. It has then run other code than on a real machine. The callers
 * of some commands expect that those may be missing.
 */
export function gapOfLack(view: WorldView<ProcessTypes>, node: NodeIndex, observed: unknown): Claim | null {
  const { text } = refusalIn(view, node, observed) ?? {};
  if (text === undefined || (observed as CommandNote).isProbe === true) return null;
  return gap(`what ${view.name(node)} does on a real machine`, `because ${text}`, TOLERATE_THE_LACK);
}

/** Returns what a note says that a program has lacked, unless the program tolerates that. */
function refusalIn(view: WorldView<ProcessTypes>, node: NodeIndex, observed: unknown): Finding | null {
  const note = observed as RefusalNote | null | undefined;
  if (note === null || note === undefined || !KINDS.has(note.kind)) return null;
  const name = view.name(node);
  const [event, hint] = describe(note);
  const text = `${name} ${event}`;
  const program = programOf(view.state(node)) ?? startingOn(node);
  if (isTolerated(text, program?.invocation.tolerate ?? [])) return null;
  return { kind: note.kind, text, remedy: hint };
}

/** The program may behave correctly on a machine that has the command, the addon or the API. */
export const NOT_SIMULATED = defineExcuse({
  effect: 'undecided',
  cause: 'for a failure after something that is not simulated',
  remedy: TOLERATE_THE_LACK,
});

/** Something that a program has lacked, at the event with this number. */
interface Lack extends Pick<CommandNote, 'isProbe' | 'byPackage'> {
  readonly event: number;
  /** It is equal for the lacks at the same point of each start of a node. */
  readonly position: string;
  readonly text: string;
  readonly excuse: Excuse;
}

const lacksOfRuns = new WeakMap<WorldView<ProcessTypes>, readonly Lack[]>();

/**
 * Returns the lack that can explain how a request has failed, from the events of its start and its response. A lack explains
 * the requests during which it occurs. State and messages can carry its effect to later ones too, but a caller has a fallback
 * for a probe: one of the project's own code explains only later server errors, and a package's, such as `ldd`, nothing later.
 */
function lackBehind(
  view: WorldView<ProcessTypes>,
  property: string,
  from: number,
  to: number,
): Lack | undefined {
  const lasts = ({ isProbe, byPackage }: Lack): boolean =>
    !(property === NO_SERVER_ERRORS ? byPackage : isProbe);
  return lacksOfRuns.get(view)?.find((lack) => lack.event <= to && (lack.event >= from || lasts(lack)));
}

/** Returns a claim about a failed request, or a gap in its place if a lack can explain that. */
export function unlessLacking(
  view: WorldView<ProcessTypes>,
  { requestEvent, responseEvent }: Pick<Operation, 'requestEvent' | 'responseEvent'>,
  claim: Claim,
): Claim {
  const lack = lackBehind(view, claim.property ?? NO_SERVER_ERRORS, requestEvent, responseEvent);
  if (lack === undefined) return claim;
  return missed(
    claim.key ?? '',
    `which followed something that is not simulated: ${lack.text}`,
    TOLERATE_THE_LACK,
  );
}

/**
 * Reports the native addons, commands, Node APIs and system calls that programs have lacked. A program is not blamed for a crash
 * in the same step, unless it has survived that point in an earlier start, or for a failed request that {@link lackBehind} explains. Any other violation gets the lacks as a clue.
 */
export const lacks: PropertyFamily<ProcessTypes> = {
  name: 'lacks',
  properties: [],
  isAlwaysOn: true,
  monitor(view, report) {
    const all: Lack[] = [];
    lacksOfRuns.set(view, all);
    /** For each node, the events since the start of its program in which it has lacked something. */
    const stepsOf = new Map<NodeIndex, Set<number>>();
    // A crash that is not blamed ends the run.
    const wasSurvived = ({ position, event }: Lack): boolean =>
      all.some((each) => each.position === position && each.event < event);
    const onNote = (node: NodeIndex, note: unknown): void => {
      if ((note as { kind?: unknown } | null)?.kind === 'start') stepsOf.delete(node);
      const found = refusalIn(view, node, note);
      if (found === null) return;
      const { text, remedy: hint } = found;
      const known = all.find((each) => each.text === text);
      const open = known === undefined ? gapOfLack(view, node, note) : null;
      if (open !== null) for (const each of [found, open]) report.claim?.(each);
      const excuse = known?.excuse ?? { ...NOT_SIMULATED, remedy: `${text}. ${hint} ${TOLERATE_THE_LACK}` };
      const steps = stepsOf.getOrInsert(node, new Set()).add(view.events);
      const position = `${node} ${steps.size} ${text}`;
      all.push({ ...(note as CommandNote), event: view.events, position, text, excuse });
    };
    const own = (): Lack[] => all.filter(({ byPackage }) => byPackage !== true);
    return {
      onNote,
      onStop: (node) => void stepsOf.delete(node),
      lackBehind({ id }, { node, notes = [], evidence = [] }) {
        if (node !== null) for (const note of notes) onNote(node, note);
        if (id === NO_CRASH.id)
          return own().find((lack) => lack.event === view.events && !wasSurvived(lack))?.excuse ?? null;
        if (id !== NO_SERVER_ERRORS && id !== ANSWERS_IN_THE_END) return null;
        const [from = 0, to = from] = evidence.slice(-2);
        return lackBehind(view, id, from, to)?.excuse ?? null;
      },
      clues() {
        const lines = [...new Set(own().map(({ text }) => text))];
        return lines.length === 0 ? [] : [{ label: 'lacked', lines }];
      },
    };
  },
};

/** What has happened, as a phrase that follows the node's name, and a hint. */
function describe(note: RefusalNote): readonly [event: string, hint: string] {
  switch (note.kind) {
    case 'addon-refused':
      return [`was refused the native addon ${note.addon}`, note.hint];
    case 'api-ignored':
      return [`used ${note.what}, which is not simulated`, note.hint];
    case 'command-missing':
      return [`did not find the command ${note.command}`, NODE_ONLY_HINT];
    case 'call-unsimulated':
      return [`used ${note.what}, which is not simulated`, UNSIMULATED_HINT];
  }
}
