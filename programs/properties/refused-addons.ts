import type { Finding, ProcessTypes, RunObserver } from '../../sim/index.ts';
import type { AddonNote } from '../runtime/addons/load-addon.ts';

/** Reports the native addons that programs were refused. A program may catch that error, and fail later for no visible reason. */
export function refusedAddons(): RunObserver<ProcessTypes> {
  const findings = new Map<string, Finding>();
  return {
    watches: [
      (view) => ({
        onNote(node, observed) {
          const note = observed as AddonNote | null;
          if (note?.kind !== 'addon-refused') return;
          const name = view.name(node);
          const text = `${name} was refused the native addon ${note.addon}`;
          findings.set(text, { kind: 'addon-refused', subjects: [name], text, remedy: note.hint });
        },
      }),
    ],
    findings: () => (findings.size === 0 ? {} : { findings: [...findings.values()] }),
  };
}
