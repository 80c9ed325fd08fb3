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
import { LACK, TOLERATE_THE_LACK, gap, met } from '../../../sim/checks/property/claim.ts';

type RefusalNote = AddonNote | CommandNote | IgnoredNote | UnsimulatedNote;

const KINDS: ReadonlySet<unknown> = new Set<RefusalNote['kind']>([
  'addon-refused',
  'api-ignored',
  'command-missing',
  'call-unsimulated',
]);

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

/**
 * Reports the native addons, commands, Node APIs and system calls that programs have lacked, and blames no later failure on them.
 * State can carry the effect to any later time, and messages or a shared disk to any node. A package has a fallback for its
 * probes, so those explain only the response of a request during which they fail. They would otherwise hide every failure of a
 * service whose package looks for `ldd`.
 */
export const lacks: PropertyFamily<ProcessTypes> = {
  name: 'lacks',
  properties: [],
  isAlwaysOn: true,
  monitor(view, report) {
    let first: Excuse | undefined;
    let probe: { readonly event: number; readonly excuse: Excuse } | undefined;
    const reported = new Set<string>();
    const onNote = (node: NodeIndex, note: unknown): void => {
      const lack = refusalIn(view, node, note);
      if (lack === null) return;
      const { text, remedy: hint } = lack;
      const open = reported.has(text) ? null : gapOfLack(view, node, note);
      if (open !== null) for (const each of [lack, open]) report.claim?.(each);
      reported.add(text);
      if (first !== undefined) return;
      const excuse = { ...NOT_SIMULATED, remedy: `${text}. ${hint} ${TOLERATE_THE_LACK}` };
      if ((note as CommandNote).byPackage === true) return void (probe = { event: view.events, excuse });
      first = excuse;
      report.claim?.({ ...met(LACK), text });
    };
    return {
      onNote,
      excuseFor(_property, { node, notes = [], evidence = [] }) {
        if (node !== null) for (const note of notes) onNote(node, note);
        const [sent = Infinity, responded] = evidence.slice(-2);
        return (
          first ??
          (probe !== undefined && responded === view.events && probe.event >= sent ? probe.excuse : null)
        );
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
