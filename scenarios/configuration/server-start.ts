import { isMap, isScalar } from 'yaml';
import type { Node, Scalar } from 'yaml';
import type { ServerStart } from '../../sim/index.ts';
import { keyIn, valueIn } from './key-in.ts';

/**
 * What OpenZiti does with a controller's file whose values are all valid. `raft:` has had no effect since its version 1.4.0.
 * `missing`: what else is not there that it needs.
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

/** Whether a controller of Lockstep's can start with the file: it also takes an address from the section of its cluster. */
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

function startFor(root: Node, reasons: readonly string[]): ServerStart {
  if (reasons.length > 0) {
    return { outcome: 'refused', summary: 'OpenZiti does not start with this file', reasons };
  }
  return keyIn(root, 'cluster') !== undefined
    ? { outcome: 'cluster', summary: 'OpenZiti starts a member of a cluster with this file', reasons }
    : {
        outcome: 'alone',
        summary:
          'OpenZiti starts a single controller without Raft with this file: it has db, but no cluster. Lockstep simulates a member of a cluster all the same',
        reasons,
      };
}

/** What has to be there in any case, and `others`, which are below these. */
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

/** Whether there is a text, once variables have their values. */
function isStated(node: Node | undefined): node is Scalar {
  return isScalar(node) && node.value !== null && node.value !== '';
}

/** An address that has lost its port with a variable that is not set: OpenZiti takes one without a host, but none without that. */
function withoutPort(name: string, { value }: Scalar): readonly string[] {
  const text = String(value);
  return /:\d+$/.test(text) ? [] : [`${name} has no port, for its variable is not set: ${text}`];
}
