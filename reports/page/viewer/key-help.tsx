import type { JSX } from 'preact';

const KEYS = [
  ['← →', 'previous, next event'],
  ['↑ ↓', 'event of the list, or step of the diagram'],
  ['[ ]', 'event at the same node'],
  ['p n', 'change of the selected field or node'],
  ['c', 'cause of the event'],
  ['e', 'first effect of the event'],
  ['+ − 0', 'zoom in, out, whole run'],
  ['/ l d', 'search, list, details'],
  ['Home End', 'first, last event'],
] as const;

/** The footer that lists the keyboard shortcuts. */
export function KeyHelp(): JSX.Element {
  return (
    <footer class="keys">
      {KEYS.map(([keys, description]) => (
        <span key={keys}>
          {keys.split(' ').map((key) => (
            <kbd key={key}>{key}</kbd>
          ))}{' '}
          {description}
        </span>
      ))}
    </footer>
  );
}
