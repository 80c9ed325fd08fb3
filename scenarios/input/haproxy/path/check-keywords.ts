import { MODELLED_DIRECTIVES } from '../backend-settings.ts';
import { quoted } from '../diagnostics.ts';
import type { Diagnostics } from '../diagnostics.ts';
import { directivesOf } from '../directives.ts';
import type { Directive } from '../directives.ts';
import { CHECK_OPTIONS } from '../health-check.ts';
import { ROUTING_DIRECTIVES } from '../keywords.ts';
import { SECTION_KEYWORDS } from '../sections.ts';
import type { Section } from '../sections.ts';
import { SERVER_DIRECTIVES, reportUnknown } from '../servers.ts';
import type { Argument } from '../values.ts';
import { HARMLESS_DIRECTIVES, HARMLESS_GLOBALS, HTTP_DIRECTIVES } from './harmless.ts';
import type { HarmlessKeywords } from './harmless.ts';

/** The directives of a proxy that other parts of the reader evaluate. */
const EVALUATED = [
  ...MODELLED_DIRECTIVES,
  ...CHECK_OPTIONS,
  ...SERVER_DIRECTIVES,
  ...['http-check', 'tcp-check', 'bind', 'default_backend', 'use_backend', 'disabled', 'enabled'],
];

const KNOWN = [...EVALUATED, ...HARMLESS_DIRECTIVES.keys(), ...ROUTING_DIRECTIVES, ...SECTION_KEYWORDS];

/** Matches the usual rule that waits for the start of a client's TLS handshake. */
const AWAITS_HELLO = /^content accept if \{ req[._]ssl_hello_type 1 \}$/;

/** Matches the usual rule that redirects the clients without TLS, and only those. */
const TO_HTTPS = /^(?:http-request )?redirect scheme https (?:code 30\d )?(?:unless |if ! ?)\{ ssl_fc \}$/;

/** Matches a rule without a condition that ends each connection or request, and the weight of a server that gets none. */
const REFUSAL =
  /^(?:(?:tcp-re\w+ \w+|http-re\w+) (?:reject|deny|silent-drop|tarpit)(?!.* (?:if|unless) ).*|weight 0)$/;

/** Whether a directive redirects plain HTTP to HTTPS. It does not apply to a client that speaks TLS. */
export function redirectsPlainHttp({ name, values }: Directive): boolean {
  return TO_HTTPS.test(`${name} ${values}`);
}

/**
 * Reports a directive or an option as a doubt unless it is listed as harmless, and warns if it is not modelled.
 * `mayBeSkipped` tells that an earlier rule lets some clients pass.
 */
export function checkKeyword(
  setting: Argument | Directive,
  harmless: HarmlessKeywords,
  diagnostics: Diagnostics,
  mayBeSkipped = false,
): void {
  const { name, keyword } = setting;
  const values = 'values' in setting ? setting.values : (setting.value?.text ?? '');
  const terms = harmless.get(name);
  const line = `${name} ${values}`.trim();
  if (!mayBeSkipped && REFUSAL.test(line))
    diagnostics.defect(keyword, `${quoted(line)} turns every client away`);
  else if (terms === undefined || terms.values?.test(values) === false) {
    const unit =
      name.startsWith('timeout ') && /^\d+$/.test(values)
        ? ' (a time without a unit is in milliseconds)'
        : '';
    diagnostics.doubt(keyword, `Lockstep cannot tell whether clients are served with ${quoted(line)}${unit}`);
  } else if (terms.unmodelled !== undefined)
    diagnostics.warn(keyword, `\`${name}\` is not modelled: ${terms.unmodelled}`);
}

/** What HAProxy does with the data of the clients on a path. */
interface Traffic {
  /** Whether it leaves their TLS unopened. */
  readonly isPassthrough: boolean;
  readonly parsesHttp: boolean;
}

/** Checks the directives of a proxy on a client's path. */
export function checkDirectives(
  proxy: Section,
  { isPassthrough, parsesHttp }: Traffic,
  diagnostics: Diagnostics,
): void {
  const allowing = new Set<string>();
  for (const directive of directivesOf(proxy)) {
    const { name, keyword, values } = directive;
    // Each stage of a connection, such as `tcp-request content`, has rules of its own.
    const ruleSet = name.startsWith('tcp-') ? `${name} ${directive.value?.text ?? ''}` : name;
    if (/^(?:\w+ accept|allow)\b/.test(values)) allowing.add(ruleSet);
    if (EVALUATED.includes(name) || (isPassthrough && name === 'tcp-request' && AWAITS_HELLO.test(values)))
      continue;
    if (parsesHttp && redirectsPlainHttp(directive)) continue;
    if (!parsesHttp && HTTP_DIRECTIVES.includes(name))
      diagnostics.warn(keyword, `\`${name}\` has no effect in tcp mode`);
    else if (KNOWN.includes(name))
      checkKeyword(directive, HARMLESS_DIRECTIVES, diagnostics, allowing.has(ruleSet));
    else reportUnknown({ ...keyword, text: name }, KNOWN, diagnostics);
  }
}

/** Checks the directives of the sections `global`. */
export function checkGlobals(globals: readonly Directive[], diagnostics: Diagnostics): void {
  for (const directive of globals) checkKeyword(directive, HARMLESS_GLOBALS, diagnostics);
}
