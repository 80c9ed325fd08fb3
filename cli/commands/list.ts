import { withActualCommand, listDocument, listReport } from '../../reports/index.ts';
import type { Listing } from '../../reports/index.ts';
import { expectMutants } from '../../runner/backend/expect-mutants.ts';
import type { SimulationBackend } from '../../runner/backend/simulation-backend.ts';
import { EXIT } from '../exit-code.ts';
import type { ExitCode } from '../exit-code.ts';
import type { RawOptions } from '../options/raw-options.ts';
import { oneOf, systemValue } from '../options/values.ts';
import type { Printer } from '../output/printer.ts';
import { OUTPUT_OPTIONS } from '../subcommand.ts';
import type { Request, Subcommand } from '../subcommand.ts';

/** The subjects that the `list` command can show. */
export type ListSubject = 'scenarios' | 'properties' | 'mutants';

/** The subjects of `list`, in the order in which they are shown. */
const LIST_SUBJECTS: readonly ListSubject[] = ['scenarios', 'properties', 'mutants'];

/** The options of the `list` command. */
export interface ListRequest extends Request {
  /** The subject to list, or null for all. */
  readonly subject: ListSubject | null;
  /** The path of the system module whose entries are listed. Default: the built-in system. */
  readonly system?: string;
}

/** Prints the available scenarios, properties or known bugs. */
export function list(request: ListRequest, show: Printer, backend: SimulationBackend): ExitCode {
  const subjects = request.subject === null ? LIST_SUBJECTS : [request.subject];
  const listings = subjects.map((subject): Listing => {
    switch (subject) {
      case 'scenarios':
        return { subject, entries: backend.scenarios() };
      case 'properties':
        return {
          subject,
          entries: backend.properties().map(({ id, sentence, requirements, kind, tier }) => {
            return { id, summary: sentence, requirements, kind, ...(tier !== undefined && { tier }) };
          }),
        };
      case 'mutants': {
        // When all subjects are listed, it is no error that an installed package has no known bugs.
        const known =
          request.subject === null ? backend.mutants() : expectMutants(null, 'list', backend.mutants());
        return {
          subject,
          entries: known.map(({ id, summary }) => ({ id, summary, requirements: [] })),
        };
      }
    }
  });
  if (show.json) show.document(listDocument(listings));
  else if (show.quiet) show.lines(listings.flatMap(({ entries }) => entries.map(({ id }) => id)));
  else show.lines(listReport(listings, show.paint));
  return EXIT.passed;
}

/** The subcommand `list`, which prints the scenarios, properties and known bugs. */
export const LIST: Subcommand<ListRequest> = {
  name: 'list',
  about: 'list scenarios, properties and mutants',
  positionals: [['[subject]', 'scenarios, properties or mutants']],
  accepts: ['system', ...OUTPUT_OPTIONS],
  describes: { system: 'list those of your own system', quiet: 'print only the names' },
  help: withActualCommand(`Examples:
  npm run sim -- list
  npm run -s sim -- list properties --json
`),
  read: ({ positionals: [subject], raw }) => listedOf(subject, raw),
  async execute(request, show, _host, loadBackend) {
    const backend = await loadBackend();
    const { system } = request;
    return list(request, show, system === undefined ? backend : await backend.backendFor(system, null));
  },
};

/**
 * Reads the subject and the system from the arguments. For a user's system, the default subject is its
 * properties.
 */
function listedOf(
  argument: string | undefined,
  { system }: RawOptions,
): Pick<ListRequest, 'subject' | 'system'> {
  const subject = oneOf('list', LIST_SUBJECTS, argument);
  if (system === undefined) return { subject };
  return { subject: subject ?? 'properties', system: systemValue(system) };
}
