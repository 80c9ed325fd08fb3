import type { JSX } from 'preact';

/** The colours and marks of the timeline. `palette`: the colour of each role. */
export function Legend({
  palette,
  hasViolation,
}: {
  readonly palette: ReadonlyMap<string, string>;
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
