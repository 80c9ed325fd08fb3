import { isMap, isScalar } from 'yaml';
import type { Node, Scalar } from 'yaml';
import type { ServerStart } from '../../../sim/index.ts';
import { keyIn, valueIn } from './key-in.ts';

/**
 * Predicts the result of starting OpenZiti with a controller file whose values are all valid. `raft:` has had
 * no effect since OpenZiti 1.4.0. `missing` describes further required keys that the file lacks.
 */
export function serverStart(root: Node, missing: readonly string[] = []): ServerStart {
  const [cluster, options] = [valueIn(root, 'cluster'), valueIn(root, 'ctrl', 'options')];
  const address = valueIn(options, 'advertiseAddress');
  const reasons = missingIn(root, missing);
  if (isStated(address)) reasons.push(...withoutPort('ctrl.options.advertiseAddress', address));
  else if (keyIn(root, 'cluster') !== undefined || isMap(options)) {
    const own = valueIn(cluster, 'advertiseAddress');
    const instead = isStated(own)
      ? `; it does not read cluster.advertiseAddress: write ctrl: { options: { advertiseAddress: ${String(own.value)} } }`
      : '';
    reasons.push(
      `ctrl.options.advertiseAddress is missing: where the others reach this controller${instead}`,
    );
  }
  return startFor(root, reasons);
}

/**
 * Predicts the result of starting Lockstep's own controller with the file. Unlike OpenZiti, it also accepts
 * an address in the `cluster` section.
 */
export function controllerStart(root: Node): ServerStart {
  const reasons = missingIn(root, []);
  const own = valueIn(root, 'cluster', 'advertiseAddress');
  const listeners = valueIn(root, 'ctrl', 'options', 'advertiseAddress');
  if (isStated(own)) reasons.push(...withoutPort('cluster.advertiseAddress', own));
  else if (isStated(listeners)) reasons.push(...withoutPort('ctrl.options.advertiseAddress', listeners));
  else if (keyIn(root, 'cluster') !== undefined)
    reasons.push('ctrl.options.advertiseAddress is missing: where the others reach this controller');
  return startFor(root, reasons);
}

/** The prediction that OpenZiti does not start, for these reasons. */
export function refusedStart(reasons: readonly string[]): ServerStart {
  return { outcome: 'refused', summary: 'OpenZiti does not start with this file', reasons };
}

function startFor(root: Node, reasons: readonly string[]): ServerStart {
  if (reasons.length > 0) return refusedStart(reasons);
  return keyIn(root, 'cluster') !== undefined
    ? {
        outcome: 'cluster',
        summary: 'no known obstacle keeps OpenZiti from starting a member of a cluster',
        reasons,
      }
    : {
        outcome: 'alone',
        summary: 'no known obstacle keeps OpenZiti from starting a single controller without Raft',
        reasons,
      };
}

/**
 * Describes the missing top-level keys that are always required, followed by `others`, which are the missing
 * nested keys.
 */
function missingIn(root: Node, others: readonly string[]): string[] {
  const has = (name: string): boolean => keyIn(root, name) !== undefined;
  const reasons: string[] = [];
  if (!has('v')) reasons.push('v is missing: write v: 3, the version of the format');
  if (!has('identity')) reasons.push("identity is missing: the controller's certificates and key");
  const listener = valueIn(root, 'ctrl', 'listener');
  if (!isStated(listener)) reasons.push('ctrl.listener is missing: where the controller listens');
  else reasons.push(...withoutPort('ctrl.listener', listener));
  if (has('cluster')) {
    if (!isStated(valueIn(root, 'cluster', 'dataDir')))
      reasons.push('cluster.dataDir is missing: the folder of the log and the snapshots');
  } else if (!has('db')) {
    reasons.push(
      has('raft')
        ? 'cluster is missing: since 1.4.0, OpenZiti ignores raft, which is its older name'
        : 'cluster is missing, and so is db, for a single controller without Raft',
    );
  }
  return [...reasons, ...others];
}

/** Whether a node is a non-empty scalar after its variables have been expanded. */
function isStated(node: Node | undefined): node is Scalar {
  return isScalar(node) && node.value !== null && node.value !== '';
}

/**
 * Returns an error for an address whose port came from an unset variable. OpenZiti accepts an empty host, but
 * not an empty port.
 */
function withoutPort(name: string, { value }: Scalar): readonly string[] {
  const text = String(value);
  return /:\d+$/.test(text) ? [] : [`${name} has no port, for its variable is not set: ${text}`];
}
