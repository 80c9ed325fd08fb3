import type { Node } from 'yaml';
import type { FileDiagnostic } from '../../../sim/index.ts';
import type { ControllerConfiguration } from './configuration-schema.ts';
import { keyIn } from './key-in.ts';
import { settingsOf } from './node-settings.ts';
import { serverKeys } from './server-keys.ts';

/** Keys that a real controller needs inside a section, and that are no settings of a simulation. */
const SERVER_KEYS = ['dataDir', 'advertiseAddress', 'listener', 'cert'];

/**
 * Returns the cause if a file has lost all its settings: some of its keys are `ignored`, and none applies. A file that
 * describes a server, and leaves all settings at their defaults, has lost nothing.
 */
export function whyNoKeyApplies(
  configuration: ControllerConfiguration,
  root: Node,
  [first]: readonly FileDiagnostic[],
): FileDiagnostic | null {
  if (first === undefined) return null;
  const { lines } = settingsOf(configuration);
  const { dataDir, listener, identity } = serverKeys(root);
  if (lines.some(({ stated }) => stated) || (dataDir ?? listener ?? identity.cert) !== null) return null;
  const names = [...lines.map(({ name }) => name.slice(name.lastIndexOf('.') + 1)), ...SERVER_KEYS];
  const misplaced = names.find((name) => keyIn(root, name) !== undefined);
  const cause =
    misplaced === undefined
      ? 'its keys are unknown or ignored'
      : `${misplaced} is outside its section, as if the indentation was lost`;
  return { ...first, message: `no setting of the file applies: ${cause}` };
}
