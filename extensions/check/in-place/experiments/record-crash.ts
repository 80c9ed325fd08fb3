import type { ReportedCrash, RequestLine } from '../../agent/messages/messages.ts';
import type { Crash } from '../../experiments/lab/lab.ts';
import { defectOf } from '../../experiments/verdict/defect.ts';
import { crashId, isListed } from '../../experiments/verdict/finding.ts';
import { HARM } from '../../experiments/verdict/harm.ts';
import type { Candidate, Results } from '../../search/results.ts';
import type { SeenFailures } from '../../search/seen-failures.ts';

/** What keeps account of a check's crashes. */
interface CrashAccounts {
  readonly results: Results;
  readonly failures: SeenFailures;
  readonly options: { readonly only: string | null };
}

/** Records a crash in a test's own request as a finding, and any other as a failure that a probe has to reproduce. */
export function recordCrash(
  crash: ReportedCrash,
  { results, failures, options: { only } }: CrashAccounts,
  routeOf: (line: RequestLine) => string,
): void {
  if (crash.request === undefined) return failures.add({ kind: 'crash', crash });
  const [method = '', path = ''] = crash.request.split(' ');
  const { finding, probe } = crashInTest(crash, { method, path }, routeOf({ method, path }));
  if (only !== null && !isListed(finding, [only])) return;
  results.record({ key: finding.id, priority: 0, probe }, null, [finding]);
  failures.explain([finding]);
}

function crashInTest(crash: Crash, line: RequestLine, route: string): Candidate {
  return {
    finding: {
      id: crashId(crash),
      kind: 'crash',
      defect: defectOf('crash'),
      cause: crash.mechanism,
      title: route,
      harm: HARM.crash,
      expected: [],
      seen: [{ label: 'in a test', responses: '', state: `the service exits: ${crash.error}` }],
      calls: [],
      trigger: null,
      isAlone: true,
      isConfirmed: true,
    },
    probe: {
      kind: 'alone',
      subjects: [{ route, request: { ...line, headers: {}, body: '' } }],
      timing: { silence: 0, aftermath: 0 },
      ignore: [],
      state: {},
    },
  };
}
