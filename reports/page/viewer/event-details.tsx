import type { JSX } from 'preact';
import { count, formatCount, durationOfMicros, moment } from '../../../sim/format/text/number-format.ts';
import { simulatedEvents } from '../decoded-run.ts';
import type { DecodedRun, PageEvent } from '../decoded-run.ts';
import { factsAt, hasFormattedFields } from '../decoded-state.ts';
import { effectsOfEvent } from '../event-effects.ts';
import { Command } from './command.tsx';
import { MessageFields, StateChanges } from './event-values.tsx';
import type { Linking } from './linked-text.tsx';
import { PeakCaption } from './peaks.tsx';

/** The kinds of events that belong to a step, at which a debugger can stop. */
const STEPS: ReadonlySet<string> = new Set(['start', 'deliver', 'request', 'timer', 'durable']);

/** The maximum number of effects that are listed. */
const EFFECTS_SHOWN = 8;

/** The maximum number of state fields that are compared. */
const FACTS_COMPARED = 12;

/** The maximum number of nodes that are compared. */
const NODES_COMPARED = 3;

/** The length of the longest value that fits into a column. If one is longer, the columns are stacked. */
const COLUMN_LENGTH = 16;

/** The run, the number of the event to describe, and a function that selects another event. */
interface Details extends Linking {
  readonly event: number;
}

/** The selected event: what happened, why, what followed, and the states of the nodes that it concerns. */
export function EventDetails({
  run,
  event: n,
  peak,
  select,
}: Details & { readonly peak: string | null }): JSX.Element {
  const event = run.event(n);
  const effects = effectsOfEvent(run, n);
  return (
    <section class="details" tabIndex={0} aria-label="Selected event">
      <PeakCaption run={run} measure={peak} select={select} />
      <header>
        <h2>
          {event.kind === 'deadline' ? (
            'End of the wait'
          ) : (
            <>
              Event {count(n)} <small>of {count(simulatedEvents(run))}</small>
            </>
          )}
        </h2>
        <time>{moment(event.at)}</time>
        <span class="steps">
          <button type="button" aria-label="Previous event" disabled={n === 1} onClick={() => select(n - 1)}>
            ←
          </button>
          <button
            type="button"
            aria-label="Next event"
            disabled={n === run.eventCount}
            onClick={() => select(n + 1)}
          >
            →
          </button>
        </span>
      </header>
      <p class="what" aria-live="polite">
        {event.kind === 'fault' && <em>Fault</em>} <b>{run.nodes[event.node]?.name}</b> {event.text}
        {event.kind === 'durable' &&
          event.cause > 0 &&
          `; it started when the node ${run.event(event.cause).text}`}
      </p>
      {event.effects.length > 0 && (
        <ul class="did">
          {event.effects.map((effect, at) => (
            <li key={at}>{effect}</li>
          ))}
        </ul>
      )}
      <MessageFields run={run} event={n} />
      <Comparison run={run} event={event} />
      {(event.cause > 0 || effects.length > 0) && (
        <dl class="links">
          {event.cause > 0 && (
            <>
              <dt>Cause</dt>
              <dd>
                <EventLink run={run} event={event.cause} select={select} from={event.at} />
              </dd>
            </>
          )}
          {effects.length > 0 && (
            <>
              <dt>Effects</dt>
              <dd>
                {[...effects.subarray(0, EFFECTS_SHOWN)].map((effect) => (
                  <EventLink key={effect} run={run} event={effect} select={select} from={event.at} />
                ))}
                {effects.length > EFFECTS_SHOWN && (
                  <span class="more">and {formatCount(effects.length - EFFECTS_SHOWN, 'more event')}</span>
                )}
              </dd>
            </>
          )}
        </dl>
      )}
      <StateChanges run={run} event={n} />
      {run.run.debug !== undefined && STEPS.has(event.kind) && <Command text={`${run.run.debug} ${n}`} />}
    </section>
  );
}

/** A one-line button that selects an event, and shows its time relative to `from`. */
export function EventLink({ run, event: n, select, from }: Details & { readonly from: number }): JSX.Element {
  const event = run.event(n);
  const distance = event.at - from;
  return (
    <button type="button" class="event-link" onClick={() => select(n)}>
      <span>
        <b>{run.nodes[event.node]?.name}</b> {event.text}
      </span>
      <time>
        {distance < 0 ? '−' : '+'}
        {durationOfMicros(Math.abs(distance))}
      </time>
    </button>
  );
}

/** One column of the comparison table: a node's fields before and after an event. */
interface Column {
  readonly title: string;
  readonly facts: ReadonlyMap<string, string>;
  readonly before: ReadonlyMap<string, string>;
}

/**
 * A table of the states of the nodes that an event concerns. The sender is also shown as it was when it sent
 * the message, because it may have changed since.
 */
function Comparison({
  run,
  event,
}: {
  readonly run: DecodedRun;
  readonly event: PageEvent;
}): JSX.Element | null {
  const columns = columnsOf(run, event);
  const names = [...new Set(columns.flatMap(({ facts }) => [...facts.keys()]))].slice(0, FACTS_COMPARED);
  if (names.length === 0) return null;
  const isWide = columns.some(({ facts }) =>
    [...facts.values()].some(({ length }) => length > COLUMN_LENGTH),
  );
  return (
    <div class="scrolls">
      <table class={isWide ? 'comparison stacked' : 'comparison'}>
        <thead>
          <tr>
            <th />
            {columns.map(({ title }) => (
              <th key={title} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {names.map((name) => {
            const differs = new Set(columns.map(({ facts }) => facts.get(name))).size > 1;
            return (
              <tr key={name} class={differs ? 'differs' : ''}>
                <th scope="row">{name}</th>
                {columns.map(({ title, facts, before }) => (
                  <Fact key={title} title={title} is={facts.get(name)} was={before.get(name)} />
                ))}
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}

/** A table cell with a field's value, preceded by the old value if the event changed it. */
function Fact({
  title,
  is,
  was,
}: {
  readonly title: string;
  readonly is: string | undefined;
  readonly was: string | undefined;
}): JSX.Element {
  return (
    <td class={is === was ? undefined : 'changed'} data-title={title}>
      {was !== undefined && is !== was && <del>{was}</del>} {is ?? '–'}
    </td>
  );
}

function columnsOf(run: DecodedRun, { n, node, from, cause }: PageEvent): readonly Column[] {
  const violation = run.run.violation?.nodes.map((name) => run.nodes.findIndex((each) => each.name === name));
  const nodes = [...new Set([node, ...(violation ?? []), from])].filter((each) => each >= 0);
  const columnOf = (each: number, at: number, suffix = ''): Column[] => {
    const state = run.states[each];
    // A raw state has other fields than the formatted ones, and refers to nodes by their numbers.
    if (state === undefined || (!hasFormattedFields(state) && run.states.some(hasFormattedFields))) return [];
    const title = `${run.nodes[each]?.name ?? ''}${suffix}`;
    return [{ title, facts: factsAt(state, at), before: factsAt(state, suffix === '' ? at - 1 : at) }];
  };
  const columns = nodes.slice(0, NODES_COMPARED).flatMap((each) => columnOf(each, n));
  const sender = from >= 0 && cause > 0 ? columnOf(from, cause, ' when it sent this') : [];
  return [...columns, ...sender].filter(({ facts }) => facts.size > 0);
}
