import type { Node } from 'yaml';
import type { YamlLocation } from '../../../sim/format/yaml/yaml-location.ts';
import { goValueOf } from './go-value.ts';
import { itemsOf, keyIn, valueIn } from './key-in.ts';

/** The API that OpenZiti's clients use. */
const CLIENT_API = 'edge-client';

/**
 * Reports an `edge.api.address` that no listener of the client API has as the address of a bind point. OpenZiti
 * compares the texts, and only if some listener serves that API. `unknown` has the nodes that refer to an unset variable.
 */
export function checkApiAddress(root: Node, top: YamlLocation, unknown: ReadonlySet<unknown>): void {
  const stated = valueIn(root, 'edge', 'api', 'address');
  const addresses = itemsOf(valueIn(root, 'web'))
    .filter((listener) =>
      itemsOf(valueIn(listener, 'apis')).some(
        (api) => goValueOf(valueIn(api, 'binding')).text === CLIENT_API,
      ),
    )
    .flatMap((listener) => itemsOf(valueIn(listener, 'bindPoints')))
    // A bind point with an identity is on the overlay, and has no host and port.
    .filter((point) => keyIn(point, 'identity') === undefined)
    .map((point) => valueIn(point, 'address'));
  // Other rules report the values that are missing or no strings.
  const isComparable = (node: Node | undefined): boolean =>
    !unknown.has(node) && goValueOf(node).type === 'string';
  if (stated === undefined || ![stated, ...addresses].every(isComparable)) return;
  const texts = addresses.map((node) => goValueOf(node).text);
  if (texts[0] === undefined || texts.includes(goValueOf(stated).text)) return;
  top
    .key('edge')
    .key('api')
    .key('address')
    .report(stated, {
      expected: `the address of a bind point whose listener serves ${CLIENT_API} (OpenZiti does not start otherwise)`,
      nearest: texts[0],
    });
}
