import type { Finding, ProcessTypes, RunObserver } from '../../sim/index.ts';
import { NODE_ONLY_HINT } from '../node/children/missing-commands.ts';
import type { CommandNote } from '../node/children/missing-commands.ts';
import type { AddonNote } from '../runtime/addons/load-addon.ts';

/**
 * Reports the native addons and commands that programs tried to use but could not. A program may catch that
 * error, and fail later for no visible reason.
 */
export function caughtRefusals(): RunObserver<ProcessTypes> {
  const findings = new Map<string, Finding>();
  return {
    watches: [
      (view) => ({
        onNote(node, observed) {
          const note = observed as AddonNote | CommandNote | null;
          if (note?.kind !== 'addon-refused' && note?.kind !== 'command-missing') return;
          const name = view.name(node);
          const [text, hint] =
            note.kind === 'addon-refused'
              ? [`${name} was refused the native addon ${note.addon}`, note.hint]
              : [`${name} did not find the command ${note.command}`, NODE_ONLY_HINT];
          findings.set(text, { kind: note.kind, subjects: [name], text, remedy: hint });
        },
      }),
    ],
    findings: () => (findings.size === 0 ? {} : { findings: [...findings.values()] }),
  };
}
