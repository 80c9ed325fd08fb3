import type { JSX } from 'preact';
import type { PageMark } from '../page-data.ts';
import { MARK_NAMES } from './marks.tsx';

/** The colours and marks of the timeline. `palette`: the colour of each role. */
export function Legend({
  palette,
  marks,
  hasViolation,
}: {
  readonly palette: ReadonlyMap<string, string>;
  readonly marks: readonly PageMark[];
  readonly hasViolation: boolean;
}): JSX.Element {
  const keys = [
    ...(palette.size === 0
      ? [['up', 'dot calm']]
      : [...palette].map(([role, colour]) => [role, `dot ${colour}`])),
    ['down', 'stroke down'],
    ['fault', 'dot fault-area'],
    ['message', 'stroke sent'],
    ['lost message', 'cross'],
    ...Object.entries(MARK_NAMES)
      .filter(([kind]) => marks.some((mark) => mark.kind === kind))
      .map(([kind, name]) => [name, `lane-mark mark-${kind}`]),
    ...(hasViolation ? [['violation', 'stroke violation']] : []),
  ];
  return (
    <ul class="legend">
      {keys.map(([name, className]) => (
        <li key={`${name} ${className}`}>
          <i class={className} />
          {name}
        </li>
      ))}
    </ul>
  );
}
