import type { JSX } from 'preact';
import type { PageMark } from '../page-data.ts';
import { MARK_NAMES } from './marks.tsx';

/** The colours and marks of the timeline. `palette`: the colour of each role. */
export function Legend({
  palette,
  marks,
  hasOthers,
  hasViolation,
}: {
  readonly palette: ReadonlyMap<string, string>;
  readonly marks: readonly PageMark[];
  /** Whether some node never has a role. */
  readonly hasOthers: boolean;
  readonly hasViolation: boolean;
}): JSX.Element {
  const keys = [
    ...(palette.size === 0
      ? [['up', 'dot calm']]
      : [...palette].map(([role, colour]) => [role, `dot ${colour}`])),
    ...(palette.size > 0 && hasOthers ? [['no role, such as a client', 'dot activity']] : []),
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
