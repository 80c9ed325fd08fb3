import { isUtf8 } from 'node:buffer';
import {
  isCredentialName,
  isPassword,
  isPlausible,
  isSecretName,
  looksRandom,
  namesResource,
} from './recognise.ts';
import { fieldsIn, formField, fromBytes, spellingsOf } from './request-fields.ts';
import type { Field } from './request-fields.ts';

/*
 * A credential is recognised by where it stands. Each of its characters becomes an asterisk, so that
 * JSON stays valid, and the offsets of a trace stay right. That cannot be undone, so it is only for output. A value has
 * no quote, backslash or space, and so the patterns work on a text at any depth of escaping.
 */

/** Most texts have none of these, and need no further search. */
const HINT =
  /pass|pwd|secret|token|key|auth|cookie|credential|session|signature|bearer|_live_|gh[opsu]_|xox|akia|basic |[?&]\w+=|:\/\/[\w.-]*:[^\s/]+@/i;

/** Whether a text may have a credential in any position. */
export const mayNameCredential = (text: string): boolean => HINT.test(text);

const NAME = String.raw`(?<![\w.-])(?<name>[\w.-]{3,80})`;
const QUOTE = String.raw`(?:\\*["'\x60]|&quot;|&apos;|&#39;)`;
/** A value ends before a marker, an entity and whatever JSON escapes. */
const CHARACTER = String.raw`(?:(?!\(\(|&(?:quot|apos|#39|lt);)[!#-&(-;=-[\]-_a-~])`;
const WORD = String.raw`[\w+/=.~%:-]`;
/** The start of a string or a line, whose break may be escaped. The escape's letter then counts as a part of the name. */
const LINE = String.raw`(?<=^|[\n\\"])`;

const pattern = (source: string): RegExp => new RegExp(source, 'gi');

/** The positions of a value after its name. */
const NAMED = [
  // A field of JSON or of an inspected object, an assignment or a comparison in SQL, and the line of a finding.
  // A quote before JSON's punctuation ends a string instead.
  String.raw`${NAME}${QUOTE}? ?(?::|=>?| is) ?${QUOTE}(?![:,\]}])(?<value>${CHARACTER}+)(?=${QUOTE}|…|$)`,
  String.raw`${LINE}${NAME}(?:: |=)(?<value>${WORD}+)(?=[\r\n\\"…]|$)`,
  // A query, a form or a cookie.
  String.raw`(?<=[?&;]|; )${NAME}=(?<value>${WORD}+)`,
  // An element of XML.
  String.raw`(?<=<|<\w{1,12}:)${NAME}(?: [^<>]{0,200})?>(?<value>${CHARACTER}+)(?=</|…)`,
].map(pattern);

/** The positions at which only a value that looks generated is a credential. */
const GENERATED = [
  String.raw`\b(?:Bearer|Basic|Token) (?<value>${WORD}+)`,
  String.raw`\b(?<value>(?:[sr]k_live_|gh[opsu]_|xox[abp]-|AKIA)[\w-]+)`,
  // A list of raw headers, or the parameters of a command.
  String.raw`${NAME}${QUOTE},? ?${QUOTE}(?<value>${WORD}+)`,
].map(pattern);

/** A generated value in a query is a token under any name, unless it has the form of an id or a time, or orders work. */
const QUERY = pattern(String.raw`[?&](?![\w-]*(?:idempoten|cursor|page))(?<name>[\w-]+)=(?<value>${WORD}+)`);
const ID = /^(?:[\d.:TZ+-]+|[\da-f]{24}|[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})$/i;
/** Matches a name such as `oauth2_s3_v2_tokens`. */
const WORDS = /^[a-z\d]{1,12}(?:[_-][a-z\d]{1,12})+$/;
const AUTHORIZATION = pattern(
  String.raw`authorization${QUOTE}?[:,] ?${QUOTE}?[a-z-]+ (?<value>${WORD}{8,}|${WORD}{6,}(?=…))`,
);
const LOGIN = pattern(String.raw`://[\w.-]*:(?<value>(?:(?![/@])${CHARACTER})+)(?=@)`);
const COOKIES = pattern(String.raw`cookie${QUOTE}?[:,] ?\[? ?${QUOTE}?(?<value>[^\r\n"'\\]+)`);
const INSERT = pattern(String.raw`\((?<columns>[\w\s,"\x60\\]+)\) values (?<value>\([^()…]+[)…])`);

const PASSWORD = String.raw`(?:pass(?:word|wd|phrase)|pwd|\bpass)(?:[_-]?confirm(?:ation)?|\d)?(?:\]|%5D)?`;
const PASSWORD_NAME = new RegExp(`${PASSWORD}$`, 'i');
/** A form that was written by hand leaves the symbols of a password as they are. */
const FORM_PASSWORD = pattern(
  String.raw`(?<=^|[?&\n"']|: |\\n)[\w.%[-]{0,40}${PASSWORD}=(?<value>(?:(?!&|;[\w ]+=)${CHARACTER})+)`,
);
/** Matches the code of a message, such as `too_short`. */
const CODE = /^[a-z][A-Za-z]*(?:[_.-][A-Za-z]+)*$/;

const MIN_MIXED_LENGTH = 20;
/** The runs of one kind of character are shorter than this on average in a random text, and longer in a name. */
const MAX_MEAN_RUN = 2.5;

/** A key with few digits still changes its letter case all the time. */
const seemsRandom = (value: string): boolean =>
  looksRandom(value) ||
  (value.length >= MIN_MIXED_LENGTH &&
    /^[A-Za-z\d]+$/.test(value) &&
    value.length < MAX_MEAN_RUN * (value.match(/[a-z]+|[A-Z]+|\d+/g) ?? []).length);

const stars = (value: string): string => '*'.repeat(value.length);

/** Changes the group `value`, which ends each match or precedes only a lookahead. */
function mapValues(
  text: string,
  at: RegExp,
  map: (value: string, groups: Record<string, string>, isCut: boolean) => string,
): string {
  return text.replace(at, (match: string, ...rest: unknown[]) => {
    const groups = rest.at(-1) as Record<string, string>;
    const { value = '' } = groups;
    const end = Number(rest.at(-3)) + match.length;
    return match.slice(0, -value.length) + map(value, groups, text[end] === '…');
  });
}

const isQueryToken = (value: string): boolean => seemsRandom(value) && !ID.test(value);

/** Returns the generated values of queries. Without a secret's name, each may be a key or an id. */
export function generatedInQueries(text: string): readonly string[] {
  return Array.from(text.matchAll(QUERY), ({ groups }) => groups?.['value'] ?? '').filter(isQueryToken);
}

/** Replaces the values that stand where a credential does. */
export function hideCredentials(text: string): string {
  return HINT.test(text) ? hide(text, () => true) : text;
}

function hide(text: string, isQueryName: (name: string) => boolean): string {
  const isPrivate = (value: string): boolean => seemsRandom(value) || isPlausible(value);
  const hideNamed = (value: string, name = ''): string =>
    isCredentialName(name) && isPrivate(value) ? stars(value) : value;
  // A run cuts texts before they are masked, and too little may be left to look generated.
  const isGenerated = (value: string, isCut: boolean): boolean =>
    seemsRandom(value) || (isCut && isPlausible(value));
  let hidden = mapValues(text, FORM_PASSWORD, (value) => (isPassword(value) ? stars(value) : value));
  for (const at of [AUTHORIZATION, LOGIN])
    hidden = mapValues(hidden, at, (value) => (isPrivate(value) ? stars(value) : value));
  for (const at of NAMED) hidden = mapValues(hidden, at, (value, { name }) => hideNamed(value, name));
  for (const at of GENERATED)
    hidden = mapValues(hidden, at, (value, { name = 'token' }, isCut) =>
      isGenerated(value, isCut) ? hideNamed(value, name) : value,
    );
  hidden = mapValues(hidden, QUERY, (value, { name = '' }) =>
    isQueryName(name) && isQueryToken(value) ? stars(value) : value,
  );
  hidden = mapValues(hidden, COOKIES, (cookies) =>
    cookies.replace(/(?<==)[\w+/=.~%:-]+/g, (value, at: number) =>
      isGenerated(value.replaceAll('%', ''), cookies[at + value.length] === '…') ? stars(value) : value,
    ),
  );
  return mapValues(hidden, INSERT, (row, { columns = '' }) => {
    const names = columns.split(',').map((column) => column.replace(/\W/g, ''));
    let at = 0;
    return row.replace(/'([^'…]*)(['…])|,/g, (part, value?: string, end?: string) => {
      if (value === undefined) at += 1;
      return value === undefined || /[\\"]/.test(value) ? part : `'${hideNamed(value, names[at])}${end}`;
    });
  });
}

const valuesOf = ({ value, spelling }: Field): readonly string[] =>
  spelling === undefined ? [value] : [value, spelling];

/** In a request, a password is no message about a password, so it may be any text. */
const isCredentialField = ({ name, value }: Field): boolean =>
  PASSWORD_NAME.test(name)
    ? isPassword(value)
    : isCredentialName(name) && isPlausible(value) && !namesResource(value);

/**
 * Returns the whole credentials in a text, as their owner knows them. `isRequest` says that the text has requests, and
 * no responses.
 */
export function credentialsIn(text: string, isRequest = false): readonly string[] {
  if (!HINT.test(text)) return [];
  const fields = isRequest ? fieldsIn(text, mayNameCredential).filter(isCredentialField) : [];
  const spellings = new Set(fields.flatMap(({ value }) => spellingsOf(value)));
  const hidden = hide(text, isSecretName);
  const placed = [...(hidden === text ? [] : hidden.matchAll(/\*{6,}/g))]
    .filter(({ 0: { length }, index }) => !/^(?:…|\(\()/.test(text.slice(index + length, index + length + 2)))
    .map(({ 0: { length }, index }) => fromBytes(text.slice(index, index + length)))
    .filter((value) => !spellings.has(value) && (isRequest || !CODE.test(value) || seemsRandom(value)))
    .flatMap((value) => (value.includes('%') ? valuesOf(formField(`=${value}`)) : [value]))
    .filter((value) => !namesResource(value));
  const logins = Array.from(text.matchAll(/\bBasic ([\w+/]+)/g), ([, login = '']) =>
    Buffer.from(login, 'base64'),
  )
    .filter((login) => isUtf8(login) && login.includes(':'))
    .map((login) => login.toString().split(/:(.*)/s, 2))
    .map(([user = '', password = '']) => (password === '' ? user : password))
    .filter(isPassword);
  return [...new Set([...placed, ...fields.flatMap(valuesOf), ...logins])].filter(
    (value) => !/\*{6}|\(\(secret:|…/.test(value),
  );
}

/**
 * Reduces each generated word to its end, which still tells two apart. It is for the statements and rows of a finding,
 * where no name need say that a value is a credential.
 */
export function abbreviateGenerated(text: string): string {
  return text.replace(/\(\(secret:[^()]+\)\)|[\w+-]{16,}/g, (word) =>
    seemsRandom(word) && !ID.test(word) && !WORDS.test(word) ? `…${word.slice(-2)}` : word,
  );
}
