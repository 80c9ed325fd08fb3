import { isMap } from 'yaml';
import type { Node } from 'yaml';
import { keyIn, valueIn } from './key-in.ts';
import { goValueOf } from './go-value.ts';
import { OPENZITI } from './openziti-rules.ts';
import { UNUSED_SECTIONS } from './unused-keys.ts';

/** The types of event handler whose own settings have no rules. */
const UNCHECKED_HANDLERS = ['amqp', 'servicebus'];

/** Returns the paths of the file's sections that OpenZiti reads, but of which Lockstep checks nothing, and those `keys` that are in none of them. */
export function uncheckedSections(root: Node, keys: readonly string[]): readonly string[] {
  const checked = OPENZITI.is === 'section' ? OPENZITI.keys.map(([name]) => name) : [];
  const sections = UNUSED_SECTIONS.map(({ key }) => key).filter(
    (name) => !checked.includes(name) && keyIn(root, name) !== undefined,
  );
  const events = valueIn(root, 'events');
  const handlers = (isMap(events) ? events.items : [])
    .map(({ key }) => String(key))
    .filter((name) => UNCHECKED_HANDLERS.includes(goValueOf(valueIn(events, name, 'handler', 'type')).text));
  const whole = [...sections, ...handlers.map((name) => `events.${name}.handler`)];
  return [...whole, ...keys.filter((key) => !whole.some((section) => key.startsWith(`${section}.`)))];
}
