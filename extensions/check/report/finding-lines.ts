import { maskWhole } from '../../../platform/secrets/secrets.ts';
import { basename } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { shortenContent } from '../../programs/api/simulation.ts';
import { columns, formatCount, replayCommand } from '../../../reports/index.ts';
import type { Paint } from '../../../reports/index.ts';
import type { ConfirmedFinding, MajorFinding, ProvenFinding, ReportedFinding } from '../check-report.ts';
import { asUserOf, userOf } from '../experiments/plan/variants.ts';
import type { Subject } from '../experiments/probes/probe.ts';
import type { Mechanism } from '../experiments/verdict/defect.ts';
import { shownId } from '../experiments/verdict/finding.ts';
import type { FindingKind, ReportedCall } from '../experiments/verdict/finding.ts';

const HEADINGS: Readonly<Record<FindingKind, string>> = {
  race: 'RACE',
  'half-done': 'HALF DONE',
  repeat: 'NOT IDEMPOTENT',
  crash: 'CRASH',
  hang: 'HANG',
  'open-transaction': 'OPEN TRANSACTION',
  'no-recovery': 'NO RECOVERY',
  violation: 'VIOLATION',
};

const MECHANISMS: Readonly<Record<Mechanism, string>> = {
  race: 'another request can come between two calls',
  'half-done': 'a write stays although a later call fails',
  'ignored-error': 'the request reports success although a call has failed',
  'ignored-commit': 'the request reports success although its commit has failed',
  repeat: 'a repeated request takes effect again',
  crash: 'the service exits',
  hang: 'the request gets no response',
  'open-transaction': 'a transaction is not ended',
  'no-recovery': 'the service does not recover from a broken connection',
  violation: 'a property of the system is violated',
};

const MAX_PATH_LENGTH = 70;

/** Lays out rows whose first cell is a label. */
export function table(rows: readonly (readonly string[])[], paint: Paint): string[] {
  const layout = (rows[0] ?? []).map(() => ({ title: '', align: 'left' }) as const);
  return columns(
    layout,
    rows.map(([name = '', ...rest]) => [{ text: name, paint: paint.dim }, ...rest]),
    paint.dim,
  );
}

/** Describes the mechanism of a finding. */
export function mechanismOf({ cause, defect }: ReportedFinding): string {
  return cause ?? MECHANISMS[defect.mechanism];
}

/** Formats one finding: the difference, the requests, the relevant calls, and its files. `others` share its cause or its lines. */
export function findingLines(
  finding: ReportedFinding | ProvenFinding | ConfirmedFinding,
  paint: Paint,
  isVerbose = false,
  others: readonly ReportedFinding[] = [],
): string[] {
  const { kind, title, harm, expected, seen, calls, subjects } = finding;
  const { name = '', file = '', location = null } = 'origin' in finding ? finding.origin : {};
  const where = `${file && `, in ${name}`}${location === null ? '' : ` (${location})`}`;
  const heading =
    harm === 0 ? paint.yellow(`minor ${HEADINGS[kind]}`) : paint.bold(paint.red(HEADINGS[kind]));
  const isPair = finding.trigger === null ? finding.isAlone !== true : 'schedule' in finding.trigger;
  const [first, second] = subjects;
  const [, ...otherTitles] = new Set([finding, ...others].map((each) => each.title));
  // Several faults of one route may have the same id. Only the worst is shown in full.
  const [, ...otherCauses] = new Set([finding, ...others].flatMap(causeIdsOf));
  const requests = [
    ...(first === undefined ? [] : [['A', requestText(first)]]),
    ...(isPair && first !== undefined
      ? [['B', second === undefined ? 'the same request' : otherText(second, first)]]
      : []),
  ];
  const files =
    'files' in finding
      ? [
          ...(finding.files.trace === undefined
            ? []
            : [['replay', replayCommand(finding.files.trace, undefined)]]),
          ...(finding.files.page === undefined ? [] : [['html', finding.files.page]]),
          ['test', finding.files.experiment],
        ]
      : [];
  const parts = [
    table(
      [...expected, ...seen].map(({ label, responses, state }) => [label, responses, state]),
      paint,
    ),
    table(requests, paint),
    callLines(calls, paint, isVerbose),
    table(
      [
        ['cause', mechanismOf(finding) + where],
        ...otherCauses.map((cause) => ['other cause', cause]),
        ...(otherTitles.length === 0 ? [] : [['also in', otherTitles.join(', ')]]),
        ['id', shownId(finding)],
        ...(others.length === 0 ? [] : [['other ids', others.map(shownId).join('; ')]]),
        ...files,
        ...('repeat' in finding ? [['repeat', finding.repeat]] : []),
      ],
      paint,
    ),
  ];
  return [
    `${heading}  ${title}`,
    ...parts.filter((lines) => lines.length > 0).flatMap((lines) => [...lines, '']),
  ];
}

function causeIdsOf(finding: ReportedFinding | MajorFinding): readonly string[] {
  return 'causeIds' in finding ? finding.causeIds : [];
}

/** A remark has a line of its own, and does not widen the columns. */
function callLines(calls: readonly ReportedCall[], paint: Paint, isVerbose: boolean): string[] {
  const shown = calls.filter(({ isKey }) => isKey || isVerbose);
  const rows = shown.map(({ by, connection, transaction, text, source, isApproximate, handler }) => [
    by,
    connection === null ? '' : `conn ${connection}${transaction === null ? '' : ` tx ${transaction}`}`,
    text,
    (isApproximate ? 'near ' : '') +
      (handler === null ? (source ?? '') : `${handler} via ${basename(source ?? '')}`),
  ]);
  const omitted = calls.length - shown.length;
  return [
    ...table(rows, paint).flatMap((line, at) => {
      const remark = shown[at]?.remark ?? '';
      return remark === '' ? line : [line, `     ↳ ${remark}`];
    }),
    ...(omitted === 0 ? [] : [`     … ${formatCount(omitted, 'other call')} (--verbose)`]),
  ];
}

function requestText({ request }: Subject): string {
  const { method, body } = request;
  const [path, text] = [maskWhole(request.path), maskWhole(Buffer.from(body, 'latin1').toString())];
  const query = /"query":\s*"((?:mutation|query)\b(?:[^"\\]|\\.){0,300})/.exec(text)?.[1];
  const isBinary = /[\u0000-\u0008]/.test(body);
  const content = isBinary
    ? `(${formatCount(body.length, 'byte')})`
    : shortenContent(query?.replace(/\\n/g, ' ').replace(/\\"/g, '"') ?? text);
  return `${method} ${path.length > MAX_PATH_LENGTH ? `${path.slice(0, MAX_PATH_LENGTH)}…` : path} ${content}`.trim();
}

function otherText(second: Subject, first: Subject): string {
  const isAlike = requestText(second) === requestText(first) && second.request.body === first.request.body;
  const users = [first, second].map(({ request }) => userOf(request));
  const [own, other] = [first.request.headers, asUserOf(second.request, first.request).headers];
  const headers = Object.keys({ ...own, ...other }).filter(
    (name) => !isDeepStrictEqual(own[name], other[name]),
  );
  const differences = [
    ...(users[0] === users[1] || users.includes('') ? [] : ['other credentials']),
    ...(isAlike && headers.length > 0 ? [`another ${headers.join(', ')}`] : []),
  ];
  const text = isAlike ? 'the same request' : requestText(second);
  return differences.length === 0 ? text : `${text}, with ${differences.join(' and ')}`;
}
