import type { FileDiagnostic, Variables } from '../../../sim/index.ts';
import type { StoredText } from '../../../sim/system/definition/system-module.ts';
import { encodingOf } from '../configuration/stored-encoding.ts';
import { Diagnostics, quoted } from './diagnostics.ts';
import { list } from './keywords.ts';
import { sectionsOf } from './sections.ts';
import { leadingWords } from './words.ts';

const [NUL, LINE_FEED, CARRIAGE_RETURN] = [0x00, 0x0a, 0x0d];

/** The directives of a proxy that older releases of HAProxy had, and that 2.6 refuses. */
export const REMOVED_DIRECTIVES: readonly string[] = [
  ...list(
    'appsession block cliexp clitimeout contimeout grace monitor-net redisp redispatch srvexp srvtimeout',
    'reqadd reqallow reqdel reqdeny reqpass reqrep reqsetbe reqtarpit rspadd rspdel rspdeny rsprep',
    'reqiallow reqidel reqideny reqipass reqirep reqisetbe reqitarpit rspidel rspideny rspirep',
  ),
  ...list('forceclose http-tunnel http-use-htx http_proxy').map((name) => `option ${name}`),
  ...list('clitimeout contimeout srvtimeout').map((name) => `timeout ${name}`),
  'mode health',
];

/** The same for the section `global`. */
export const REMOVED_GLOBALS: readonly string[] = list('debug nbproc tune.chksize');

/** Reports the removed keywords in all sections, including those that no client of the controllers passes. */
export function removedKeywords(text: string, environment: Variables): readonly FileDiagnostic[] {
  return sectionsOf(text, environment, new Diagnostics()).flatMap(({ keyword, statements }) => {
    const isProxy = ['defaults', 'frontend', 'backend', 'listen'].includes(keyword.text);
    const removed = isProxy ? REMOVED_DIRECTIVES : keyword.text === 'global' ? REMOVED_GLOBALS : [];
    return statements.flatMap((statement) => {
      const name = [1, 2]
        .map((words) => leadingWords(statement, words))
        .find((each) => removed.includes(each));
      if (name === undefined) return [];
      const [{ line, column }] = statement;
      const message = `HAProxy 2.6 and later do not start, because they no longer have ${quoted(name)}`;
      return { message, line, column, incomplete: true as const };
    });
  });
}

/** Reports the first thing in a file's bytes that Lockstep decodes, and HAProxy does not. */
export function misreadBytes({ bytes, firstLine }: StoredText): readonly FileDiagnostic[] {
  const at = (offset: number, message: string): readonly FileDiagnostic[] => {
    const line = firstLine + bytes.subarray(0, offset).filter((byte) => byte === LINE_FEED).length;
    return [{ message, line, column: 1, incomplete: true }];
  };
  const encoding = encodingOf(bytes);
  if (encoding !== 'plain') {
    const cause = encoding === 'marked UTF-8' ? 'begins with a byte order mark' : 'is in UTF-16';
    return at(0, `HAProxy does not start, because the file ${cause}: save it as UTF-8 without a mark`);
  }
  if (bytes.includes(NUL))
    return at(bytes.indexOf(NUL), 'HAProxy does not start, because this line has a NUL character');
  const bare = bytes.findIndex(
    (byte, offset) =>
      byte === CARRIAGE_RETURN && ![LINE_FEED, CARRIAGE_RETURN].includes(bytes[offset + 1] ?? NUL),
  );
  return bare < 0
    ? []
    : at(bare, 'HAProxy takes no carriage return for the start of a line: end each line with a line feed');
}
