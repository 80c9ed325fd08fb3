import type { OpenScriptView } from '../../../platform/programs/script-view.ts';
import { explainViewErrors } from './no-view-error.ts';
import { openView } from './open-view.ts';
import { REAL_FILES_WARNING } from './view.ts';

/** Opens the view in which the runner installs and builds an earlier release. */
export const openScriptView: OpenScriptView = async (folder) => {
  const view = await openView({ folder, directory: folder });
  if (!view.isThrowaway) process.emitWarning(REAL_FILES_WARNING);
  return {
    ...view,
    async explain(output) {
      const { ports, hosts, hasUnrouted } = await view.refusals();
      const refused = [
        ...ports.map((port) => `localhost:${port}`),
        ...hosts,
        ...(hasUnrouted ? ['the IP address of another machine'] : []),
      ];
      const tried = refused.length > 0 ? `, and have tried to reach ${refused.join(', ')}` : '';
      const network = `its scripts run in a throwaway view without a network${tried}`;
      const notes = view.isThrowaway ? [network, ...explainViewErrors(output)] : [];
      return notes.map((text) => `Note that ${text}.`);
    },
  };
};
