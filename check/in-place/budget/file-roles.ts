/** Matches the files that Node can run. */
export const SOURCE_FILE = /\.[cm]?[jt]sx?$/;
/** Matches tests and their helpers. */
export const TEST =
  /(?:^|\/)(?:(?:tests?|__tests__|spec|e2e)\/.*(?<!\.sql)|(?:.*[._-])?(?:test|spec)\.[cm]?[jt]sx?)$/;
/** Matches documents and the settings of tools. A deeper folder named `docs` may be a feature of the service. */
const DOCUMENT =
  /^(?:\.\.\/)*docs?\/|(?:^|\/)(?:(?:lockstep|\.github|\.vscode)\/.*|\.git\w+|LICENSE|.*\.(?:md|png|jpe?g|gif|svg|d\.ts))$/;

/** A test or a document changes only the routes that are seen to run it. */
export const isOfService = (file: string): boolean =>
  !(TEST.test(file) || DOCUMENT.test(file)) || (/migrat/i.test(file) && SOURCE_FILE.test(file));
