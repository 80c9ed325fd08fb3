import type { JSX } from 'preact';
import { capitalize, formatCount, duration, moment } from '../../../sim/format/text/number-format.ts';
import { STATUS_MARKS } from '../../checklist/checklist-entries.ts';
import { simulatedEvents } from '../decoded-run.ts';
import type { DecodedRun } from '../decoded-run.ts';
import type { PageRun } from '../page-data.ts';
import { Command } from './command.tsx';
import { LinkedText, TimeLink } from './linked-text.tsx';
import type { Linking } from './linked-text.tsx';
import { PeakLink, Peaks } from './peaks.tsx';
import type { PeakLinking } from './peaks.tsx';
import { WithCode } from './with-code.tsx';
import { OUTCOME_STATUS } from '../../verdict/outcome-status.ts';

const RUN_NAMES = [
  ['shrunk', 'Shrunk run'],
  ['found', 'Original run'],
] as const;

/** The runs of a page by their roles, the one that it shows, and a function that shows another. */
interface Runs {
  readonly runs: ReadonlyMap<string, DecodedRun>;
  readonly shown: DecodedRun;
  readonly show: (role: string) => void;
}

/** The verdict: the checklist of a passing run, or the violation with its expected and actual values. */
export function Headline({
  runs,
  shown,
  show,
  select,
  showPeak,
}: Runs & Omit<Linking & PeakLinking, 'run'>): JSX.Element {
  const { run, eventCount } = shown;
  const { violation } = run;
  const { scenario, seed } = runs.get('found')?.run ?? run.original ?? run;
  const name = `${scenario}, seed ${seed}`;
  const context = (
    <div class="context">
      <Facts run={shown} select={select} />
      <MoreFacts run={shown} select={select} />
      <TimedList noun="remark" findings={run.findings} run={shown} select={select} />
      <TimedList noun="exemption" findings={run.exemptions} run={shown} select={select} />
      <Peaks run={shown} showPeak={showPeak} />
      <Commands run={{ ...run, rerun: (runs.get('found') ?? shown).run.rerun }} />
    </div>
  );
  if (violation === null) {
    return (
      <header class="headline compact">
        <div class="about">
          <Badge run={run} />
          <h1>{name}</h1>
          <span>
            {formatCount(eventCount, 'event')} in {duration(run.virtualMicros / 1000)} of virtual time, hash{' '}
            {run.hash}
          </span>
        </div>
        <Checklist run={shown} showPeak={showPeak} />
        {context}
      </header>
    );
  }
  const {
    headline,
    property,
    sentence,
    message,
    expected,
    seen,
    waitingFor,
    versions,
    remedy: hint,
  } = violation;
  const linked = (text: string): JSX.Element => <LinkedText text={text} run={shown} select={select} />;
  return (
    <header class="headline">
      <p class="about">
        <strong class="violated">✗ Violated</strong>{' '}
        <strong>{headline === undefined ? property : `${headline} › ${property}`}</strong> <span>{name}</span>{' '}
        {runs.size > 1 && <RunChoice runs={runs} shown={shown} show={show} />}{' '}
        <span>
          {runs.size === 1 && run.role === 'shrunk' ? 'shrunk, and ' : ''}found {whenFound(shown)}
        </span>
      </p>
      <h1>
        <WithCode text={message} />
      </h1>
      {sentence !== expected && (
        <p class="sentence">
          <WithCode text={sentence} />
        </p>
      )}
      <dl class="difference">
        <div>
          <dt>Expected</dt>
          <dd>{linked(expected)}</dd>
        </div>
        {seen !== message && (
          <div class="actual">
            <dt>Actual</dt>
            <dd>{linked(seen)}</dd>
          </div>
        )}
        {versions !== undefined && (
          <div>
            <dt>Versions</dt>
            <dd>{versions}</dd>
          </div>
        )}
        {waitingFor !== null && (
          <div>
            <dt>Waiting for</dt>
            <dd>{waitingFor}</dd>
          </div>
        )}
      </dl>
      {hint !== undefined && <p class="sentence">Hint: {linked(hint)}</p>}
      {context}
    </header>
  );
}

function Badge({ run: { verdict } }: { readonly run: PageRun }): JSX.Element {
  const status = OUTCOME_STATUS[verdict];
  const text = `${STATUS_MARKS[status]} ${verdict.charAt(0).toUpperCase()}${verdict.slice(1)}`;
  return <strong class={verdict === 'passed' ? verdict : status}>{text}</strong>;
}

function Checklist({ run, showPeak }: PeakLinking): JSX.Element | null {
  const { checklist } = run.run;
  return checklist.length === 0 ? null : (
    <ul class="checklist" aria-label="Properties">
      {checklist.map(({ status, title, text, measure }) => (
        <li key={`${status} ${title}`}>
          <span class={status} role="img" aria-label={status}>
            {STATUS_MARKS[status]}
          </span>
          <b>{title}</b>
          <span>
            <WithCode text={text} /> <PeakLink run={run} measure={measure} showPeak={showPeak} isShort />
          </span>
        </li>
      ))}
    </ul>
  );
}

/** Lists the injected faults and the clients' results. */
function Facts({ run, select }: Linking): JSX.Element {
  const { features, injected, happened, clients, violation } = run.run;
  // Requests that are pending at a violation are neither served nor failed.
  const requests = violation === null ? 'clients' : 'finished requests';
  const facts = { features, injected, happened, [requests]: clients?.join('; ') };
  return <FactList facts={facts} run={run} select={select} />;
}

/** The other rows of the terminal's summary, collapsed so that the timeline stays on the first screen. */
function MoreFacts({ run, select }: Linking): JSX.Element | null {
  const { facts } = run.run;
  return facts === undefined ? null : (
    <details>
      <summary>{capitalize(Object.keys(facts).join(', '))}</summary>
      <FactList facts={facts} run={run} select={select} />
    </details>
  );
}

function FactList({
  facts,
  run,
  select,
}: Linking & { readonly facts: Readonly<Record<string, string | undefined>> }): JSX.Element {
  return (
    <dl class="facts">
      {Object.entries(facts).flatMap(([name, text]) =>
        text === undefined
          ? []
          : [
              <dt key={name}>{capitalize(name)}</dt>,
              <dd key={`${name} text`}>
                <LinkedText text={text} run={run} select={select} />
              </dd>,
            ],
      )}
    </dl>
  );
}

/** A collapsed list of sentences, each with a link to its time, and its hint. */
function TimedList({
  noun,
  findings = [],
  run,
  select,
}: Linking & { readonly noun: string; readonly findings: PageRun['findings'] }): JSX.Element | null {
  return findings.length === 0 ? null : (
    <details>
      <summary>{formatCount(findings.length, noun)}</summary>
      <ul>
        {findings.map(({ text, reason, remedy: hint, atMicros }) => (
          <li key={`${atMicros} ${text}`}>
            {atMicros !== undefined && (
              <>
                <TimeLink at={atMicros} run={run} select={select} />{' '}
              </>
            )}
            <LinkedText
              text={reason === undefined ? text : `${text} (${reason})`}
              run={run}
              select={select}
            />
            {hint !== undefined && (
              <em>
                <WithCode text={` → ${hint}`} />
              </em>
            )}
          </li>
        ))}
      </ul>
    </details>
  );
}

/** The buttons that choose between the shrunk run and the original one. */
function RunChoice({ runs, shown, show }: Runs): JSX.Element {
  const buttons = RUN_NAMES.map(([role, name]) => (
    <button key={role} type="button" aria-pressed={role === shown.run.role} onClick={() => show(role)}>
      {`${name}: ${formatCount(runs.get(role)?.run.faultCount ?? 0, 'planned fault')}`}
    </button>
  ));
  return (
    <span class="choice" role="group" aria-label="Run">
      {buttons}
    </span>
  );
}

function whenFound(run: DecodedRun): string {
  return `at ${moment(run.times[run.eventCount] ?? 0)}, after ${formatCount(simulatedEvents(run), 'event')}`;
}

/** Shows the command that replays a run's trace, and the one that repeats the headline's seed, which has its settings. */
function Commands({ run: { replay, rerun } }: { readonly run: PageRun }): JSX.Element {
  return <>{[...new Set([replay, rerun])].map((text) => text && <Command key={text} text={text} />)}</>;
}
