import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { count } from '../../../sim/format/text/number-format.ts';
import { changeAt, existsAt, plainAt, valueAt } from '../decoded-state.ts';
import type { ValueHistory } from '../decoded-state.ts';
import { LIST } from '../page-data.ts';
import { adjacentChange } from './keys.ts';
import type { Linking } from './linked-text.tsx';

/** The maximum number of items shown of a list. Longer lists show only their end. */
const ITEMS_SHOWN = 50;

/** The props that every level of the state tree needs. */
interface Tree {
  readonly event: number;
  /** The event that last changed the node. Its changes are highlighted. */
  readonly latest: number;
  readonly field: readonly string[] | null;
  readonly chooseField?: ((path: readonly string[]) => void) | undefined;
}

/** The whole state of one node after the selected event. */
export function StateTree({
  run,
  event,
  node,
  field,
  chooseField,
  select,
}: Omit<Tree, 'latest'> &
  Linking & {
    readonly node: number;
  }): JSX.Element {
  const state = run.states[node];
  const whole = state === undefined ? null : valueAt(state, ['state']);
  const latest = adjacentChange(state, ['state'], event + 1, false);
  const go = (forward: boolean): number => adjacentChange(state, field ?? ['state'], event, forward);
  const [before, after] = [go(false), go(true)];
  return (
    <section class="tree" aria-label="State">
      <header>
        <h2>State of {run.nodes[node]?.name}</h2>
        <span class="steps">
          <span>{field === null ? 'any change' : field.slice(1).join(' › ')}</span>
          <button
            type="button"
            aria-label="Previous change"
            disabled={before === 0}
            onClick={() => select(before)}
          >
            ←
          </button>
          <button type="button" aria-label="Next change" disabled={after === 0} onClick={() => select(after)}>
            →
          </button>
        </span>
      </header>
      {event > run.statesUntil && (
        <p class="none">
          {run.statesUntil === 0
            ? 'States are not known: the code has changed since this trace was written.'
            : `States are known up to event ${count(run.statesUntil)}: there are too many.`}
        </p>
      )}
      {whole === null || !existsAt(whole, event) ? (
        <p class="none">{event > run.statesUntil ? '' : 'It is down, and has no state.'}</p>
      ) : (
        <Value value={whole} path={['state']} tree={{ event, latest, field, chooseField }} />
      )}
    </section>
  );
}

/** A value at an event, whose fields cannot be chosen. */
export function ValueTree({
  value,
  event,
}: {
  readonly value: ValueHistory;
  readonly event: number;
}): JSX.Element {
  return <Value value={value} path={['value']} tree={{ event, latest: 0, field: null }} />;
}

function Value({
  value,
  path,
  tree,
}: {
  readonly value: ValueHistory;
  readonly path: readonly string[];
  readonly tree: Tree;
}): JSX.Element {
  const plain = plainAt(value, tree.event);
  if (plain !== null) return <span class="plain">{plain === '' ? '""' : plain}</span>;
  const isList = value.shapes[changeAt(value, tree.event)] === LIST;
  const parts = value.parts.filter((part) => existsAt(part, tree.event));
  const shown = parts.slice(-ITEMS_SHOWN);
  if (parts.length === 0) return <span class="plain">{isList ? 'empty list' : 'empty'}</span>;
  return (
    <ul>
      {parts.length > shown.length && <li class="none">{count(parts.length - shown.length)} earlier ones</li>}
      {shown.map((part) => (
        <Part key={part.key} part={part} path={[...path, part.key]} tree={tree} />
      ))}
    </ul>
  );
}

function Part({
  part,
  path,
  tree,
}: {
  readonly part: ValueHistory;
  readonly path: readonly string[];
  readonly tree: Tree;
}): JSX.Element {
  const { event, latest, field, chooseField } = tree;
  const [isOpen, setOpen] = useState(path.length < 3);
  const isChanged = hasChangedAt(part, latest);
  const isChosen = field?.join('\n') === path.join('\n');
  const name =
    chooseField === undefined ? (
      <span class="key">{part.key}</span>
    ) : (
      <button type="button" class="key" aria-pressed={isChosen} onClick={() => chooseField(path)}>
        {part.key}
      </button>
    );
  if (plainAt(part, event) !== null || part.parts.length === 0) {
    return (
      <li class={isChanged ? 'changed' : ''}>
        {name} <Value value={part} path={path} tree={tree} />
      </li>
    );
  }
  // Collapsed values are not rendered, because states can be large.
  const isShown = isChanged || isOpen;
  return (
    <li>
      <details
        open={isShown}
        onToggle={({ currentTarget }) => {
          if (!isChanged) setOpen(currentTarget.open);
        }}
      >
        <summary>{name}</summary>
        {isShown && <Value value={part} path={path} tree={tree} />}
      </details>
    </li>
  );
}

function hasChangedAt(value: ValueHistory, event: number): boolean {
  const at = changeAt(value, event);
  return (at >= 0 && value.events[at] === event) || value.parts.some((part) => hasChangedAt(part, event));
}
