import { findingsObserver } from '../../../sim/runs/results/observers.ts';
import type {
  Claim,
  Finding,
  Micros,
  Monitor,
  NodeIndex,
  ProcessTypes,
  RunObserver,
  WorldView,
} from '../../../sim/index.ts';
import type { UnsimulatedNote } from '../go/linux/linux-process.ts';
import { NODE_ONLY_HINT } from '../node/children/missing-commands.ts';
import type { CommandNote } from '../node/children/missing-commands.ts';
import type { AddonNote } from '../runtime/addons/load-addon.ts';
import type { IgnoredNote } from '../node/unsupported/unsupported.ts';
import { programOf } from '../runtime/program-states.ts';
import { isTolerated } from '../runtime/tolerated-errors.ts';
import { gap, missed } from '../../../sim/checks/property/claim.ts';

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
 * Reports the native addons, commands, Node APIs and system calls that programs tried to use but could not. A program may catch that
 * error, and fail later for no visible reason.
 */
export function caughtRefusals(): RunObserver<ProcessTypes> {
  const findings = new Map<string, Finding>();
  return findingsObserver((view) => ({
    onNote(node, observed) {
      for (const each of refusalToReport(view, node, observed)) findings.set(each.text, each);
    },
    found: () => [...findings.values()],
  }));
}

/** Like {@link refusalIn}, but without the commands whose callers expect that they may be missing. */
export function refusalToReport(
  view: WorldView<ProcessTypes>,
  node: NodeIndex,
  observed: unknown,
): Finding[] {
  const finding = refusalIn(view, node, observed);
  return finding === null || (observed as CommandNote).isProbe === true ? [] : [finding];
}

/** Returns what a note says that a program has lacked, unless the program tolerates that. */
function refusalIn(view: WorldView<ProcessTypes>, node: NodeIndex, observed: unknown): Finding | null {
  const note = observed as RefusalNote | null | undefined;
  if (note === null || note === undefined || !KINDS.has(note.kind)) return null;
  const name = view.name(node);
  const [event, hint] = describe(note);
  const text = `${name} ${event}`;
  if (isTolerated(text, programOf(view.state(node))?.invocation.tolerate ?? [])) return null;
  return { kind: note.kind, subjects: [name], text, remedy: hint };
}

/** A program that has continued without something which it may have on a real machine has run other code. */
export function refusalGaps(findings: readonly Finding[]): readonly Claim[] {
  const remedy = "If it behaves in the same way without that, name it in the program's option tolerate.";
  return findings
    .filter(({ kind }) => KINDS.has(kind))
    .map(({ subjects: [node], text }) =>
      gap(`what ${node} does on a real machine`, `because ${text}`, remedy),
    );
}

/** The hint for an error that follows one of the {@link Lacks}. */
export const TOLERATE_THE_LACK =
  "If the program behaves in the same way without that, name it in the program's option tolerate. Lockstep then judges its errors.";

/**
 * Records what the programs of a run have lacked. State can carry the effect to any later time, and messages or a shared disk to
 * any node, so no later error can be blamed on a program. A package has a fallback for its probes, so those explain
 * only the requests during which they fail. They would otherwise hide every error of a service whose package looks for `ldd`.
 */
export class Lacks implements Monitor<ProcessTypes> {
  private first: string | undefined;
  private lastProbe: { readonly at: Micros; readonly text: string } | undefined;
  private readonly view: WorldView<ProcessTypes>;

  constructor(view: WorldView<ProcessTypes>) {
    this.view = view;
  }

  onNote(node: NodeIndex, note: unknown): void {
    const { text } = refusalIn(this.view, node, note) ?? {};
    if (text === undefined) return;
    if ((note as CommandNote).byPackage === true) this.lastProbe = { at: this.view.now, text };
    else this.first ??= text;
  }

  /** Returns a lack that can explain the response to a request of this time, such as `app did not find the command git`. */
  behind(requestedAt: Micros): string | undefined {
    const { first, lastProbe } = this;
    return lastProbe !== undefined && lastProbe.at >= requestedAt ? lastProbe.text : first;
  }

  /** Returns the gap that takes the place of such a request's failure, if a lack can explain it. */
  gapFor(subject: string, requestedAt: Micros): Claim | undefined {
    const text = this.behind(requestedAt);
    if (text === undefined) return undefined;
    return missed(subject, `which followed something that is not simulated: ${text}`, TOLERATE_THE_LACK);
  }
}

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
