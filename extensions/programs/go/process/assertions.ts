import type { AssertionNote } from '../../node/assert/assertion-notes.ts';
import { assertions } from '../../node/assert/assert.ts';
import { unsupported } from '../../node/unsupported/unsupported.ts';
import type { GoBuild } from '../compile/build.ts';
import { withOriginalNames } from '../compile/linux-overlay.ts';
import { shortPlace } from './frames.ts';
import type { Reported } from './output.ts';

/** The variable that names the file to which Antithesis's SDK writes its assertions. */
export const ASSERTIONS_VARIABLE = 'ANTITHESIS_SDK_LOCAL_OUTPUT';

/** Whether a program uses the assertions of Antithesis's SDK. */
export function hasAssertions({ packages }: GoBuild): boolean {
  return packages.has('github.com/antithesishq/antithesis-sdk-go/assert');
}

/** The fields of a line of the SDK that are used. */
interface SdkAssertion {
  readonly hit?: boolean;
  readonly assert_type?: string;
  readonly must_hit?: boolean;
  readonly condition?: boolean;
  readonly message?: string;
  readonly details?: unknown;
  readonly location?: { readonly file?: string; readonly begin_line?: number };
}

/** Converts a line of the SDK. Returns null for one that only declares an assertion, or is no assertion. */
export function noteOfAssertion(line: Reported): AssertionNote | null {
  const found = Object(line['antithesis_assert']) as SdkAssertion;
  const {
    hit,
    assert_type: type,
    must_hit: mustHit,
    condition,
    message = '',
    details = null,
    location,
  } = found;
  if (hit !== true) return null;
  // `Reachable` must be hit, and `Unreachable` must not.
  const isCoverage = type === 'sometimes' || (type === 'reachability' && mustHit === true);
  return {
    kind: isCoverage ? 'sometimes' : 'always',
    sentence: message,
    holds: type === 'reachability' ? isCoverage : condition === true,
    ...(details !== null && { details }),
    ...(location?.file !== undefined && {
      place: shortPlace(`${withOriginalNames(location.file)}:${location.begin_line}`),
    }),
  };
}

/** Turns the lines with the key `lockstep` that one process prints into calls of `lockstep/assert`. */
export class PrintedCalls {
  private readonly operations = new Map<string, ReturnType<typeof assertions.operation>>();
  private readonly claims = new Map<string, ReturnType<typeof assertions.owning>>();

  /** A line that is none of the documented ones ends the run without a verdict. */
  record(line: Reported): void {
    const refuse = (cause: string): never =>
      unsupported(`the output line ${JSON.stringify(line)}`, `${cause} See docs/your-code/go.md.`, refuse);
    const field = (name: string): unknown => line[name] ?? refuse(`It lacks "${name}".`);
    const id = (): string => JSON.stringify(field('id'));
    const begin = <T>(open: Map<string, T>, start: () => T): void =>
      void (open.has(id()) ? refuse('Its id is in use.') : open.set(id(), start()));
    const end = <T>(open: Map<string, T>): T => {
      const found = open.get(id()) ?? refuse('Nothing with its id is in progress.');
      open.delete(id());
      return found;
    };
    switch (line['lockstep']) {
      case 'operation':
        return begin(this.operations, () => assertions.operation(field('input')));
      case 'ok':
        return end(this.operations).ok(line['result']);
      case 'fail':
        return end(this.operations).fail();
      case 'done':
        return assertions.done(field('job'));
      case 'owning':
        return begin(this.claims, () => assertions.owning(line['name']));
      case 'end':
        return end(this.claims).end();
      default:
        return refuse('The key "lockstep" must be operation, ok, fail, done, owning or end.');
    }
  }
}
