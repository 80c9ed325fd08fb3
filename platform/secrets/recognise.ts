/** Environment variables by name. */
export type Variables = Readonly<Record<string, string>>;

/** A variable's value, or a part of it, such as the password in a URL. */
export interface Part {
  /** The variable's name, followed by the name of the part: `API_KEY` or `DATABASE_URL.password`. */
  readonly name: string;
  readonly value: string;
  /** Whether its name or its position says that it is a credential. */
  readonly isNamedSecret: boolean;
}

const SECRET_NAME =
  /SECRET|PASS(?!PORT|ENGER)|.PWD$|KEY(?!BOARD|CLOAK|MAP|RING|SPACE|WORD)|TOKEN|CREDENTIAL|SALT|PEPPER|DSN|AUTH(?:ORIZATION)?$|(?:^|_)(?:PW|PIN|SIG|SIGNATURE|HMAC|PAT|JWT|BEARER|COOKIE)$/i;

/** Matches the names of settings that only concern a secret, such as `TOKEN_TTL`, and names that only resemble one. */
const SETTING_NAME =
  /_(?:TTL|EXPIR\w*|LIFETIME|TIMEOUT|MS|SECONDS|AGE|LENGTH|ROUNDS|FILE|PATH|DIR|NAME|HEADER|PREFIX|TYPE|ALG|ALGORITHM|ISSUER|AUDIENCE|HOST|REALM|REGION|ENABLED)$|^OLDPWD$|^GIT_CONFIG_KEY_|ASKPASS$/i;

/** Matches the names that leave no doubt that their value is a credential, unlike `ROUTING_KEY` or `TOKEN_QUEUE`. */
const CREDENTIAL_NAME =
  /(?:secret|pass(?:word|wd|phrase)?(?:[_-]?(?:hash|digest|confirmation))?|pwd|token|credential|authorization|signature|session[_-]?id|(?:api|access|private|secret|signing|encryption|licen[cs]e|master|auth|app|client|subscription)[_-]?key)s?$/i;

/** These tokens order or identify work, and open nothing. Reports must tell them apart. */
const NO_CREDENTIAL =
  /(?:idempoten\w*|page|next|continuation|fenc\w*|lock|lease|sync)[_-]?token$|(?:by|com)pass$/i;

/** Matches the prefixes that issuers give their keys. */
export const ISSUER_PREFIX =
  /^(?:[sr]k[_-](?:live|test|proj|ant)[_-]|whsec_|gh[opsu]_|github_pat_|glpat-|xox[abp]-|AKIA)/;
const ISSUED = new RegExp(
  String.raw`${ISSUER_PREFIX.source}|^(?:(?:Bearer|Basic) \S{8}|eyJ.*\.eyJ|-----BEGIN [A-Z ]*PRIVATE)`,
);

const KEY_FILE = /^[\w./\\:-]+\.(?:pem|key|json|txt|p8|p12)$/;
const URL_START = /^(?:jdbc:)?[a-z][\w+.-]*:\/\//i;
/** Matches a URL's user and password. The password may have characters that should have been escaped. */
const LOGIN = /:\/\/([^:/?@]*)(?::([^/]*|(?!\d+\/)[^@]*))?@/;
/** Matches the settings in a URL's query, in a connection string and in JSON. */
const SETTING = /(?:^|[?&;\s])([\w-]+)=([^&;\s]+)|"([\w-]+)"\s*:\s*("(?:[^"\\]|\\.)*")/g;

/** Shorter values, such as `true`, occur in other texts by chance. */
export const MIN_SECRET_LENGTH = 5;
/** Matches a short or round number, a version and a duration, which do so too. */
const QUANTITY = /^(?:\d{1,5}[a-z]{0,2}|\d{1,7}00|\d+(?:\.\d+)+)$/;
const MIN_RANDOM_LENGTH = 16;
const MIN_ITEM_LENGTH = 8;

/** The defaults of servers and examples, the wrong passwords of tests, and the words that Lockstep's own files and reports have. */
const PUBLIC_WORDS: ReadonlySet<string> = new Set(
  `admin changeit changeme database default development disabled docker dummy enabled example false guest local
  localhost lockstep mariadb minio minioadmin mongo mongodb mysql password placeholder postgres postgresql production
  rabbitmq redis required same-origin secret server service staging system testing token undefined
  anything different incorrect mismatch newpassword oldpassword something whatever`.split(/\s+/),
);

/** Whether a name suggests a secret, as `key` and `sig` do. */
export function isSecretName(name: string): boolean {
  return SECRET_NAME.test(name) && !SETTING_NAME.test(name);
}

/** Whether the value of a field, a column, a header or a variable with this name is a credential. */
export function isCredentialName(name: string): boolean {
  return CREDENTIAL_NAME.test(name) && !NO_CREDENTIAL.test(name);
}

/** Whether a text could be a credential although it does not look generated. A word, a number or a placeholder could not. */
export function isPlausible(text: string): boolean {
  return (
    text.length > MIN_SECRET_LENGTH &&
    !/\s|^(?:[A-Za-z][a-z]*|[A-Z_]+|[\d.:TZ+-]+|\*+|\$\d+|\$?\{.*|<.*|\[.*)$/.test(text) &&
    !PUBLIC_WORDS.has(text.toLowerCase())
  );
}

/** Whether a text that is sent as a password could be a real one. A short word would match other texts by chance. */
export function isPassword(text: string): boolean {
  return isPlausible(text) || (text.length >= MIN_ITEM_LENGTH && !PUBLIC_WORDS.has(text.toLowerCase()));
}

/** Whether a text only says where a credential is, as the path of a key file and the URL of a token endpoint do. */
export const namesResource = (text: string): boolean => KEY_FILE.test(text) || URL_START.test(text);

/** Whether a secret gives itself away by its form, whatever its name is. */
export const looksGenerated = (text: string): boolean => ISSUED.test(text) || looksRandom(text);

/** Whether a variable may give the path of a secret, as `DB_PASSWORD_FILE` and `TLS_KEY=./key.pem` do. */
export function mayNameSecretFile(name: string, value: string): boolean {
  return (
    isSecretName(name.replace(/_(?:FILE|PATH)$/, '')) && (SETTING_NAME.test(name) || KEY_FILE.test(value))
  );
}

/** Whether a text looks generated: it is long, and letters and digits alternate in it. */
export function looksRandom(text: string): boolean {
  return (
    text.length >= MIN_RANDOM_LENGTH &&
    /^[\w+/=.:~-]+$/.test(text) &&
    // A host name, a version or a path has digits as well.
    !/^[a-z\d-]+(?:\.[a-z\d-]+)+(?::\d+)?$|^\.{0,2}(?:\/[a-z\d._-]+)+\/?$/.test(text) &&
    (text.match(/[a-z]\d|\d[a-z]/gi) ?? []).length >= 3
  );
}

/** Returns a text without its URL encoding, if that is valid. */
export function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

function unquoted(literal: string): string {
  try {
    return JSON.parse(literal) as string;
  } catch {
    return literal;
  }
}

/**
 * Returns a variable's value and the parts of it that a program may use alone. The names of the parts do not depend on
 * whether they are secret, so a stored name still has a value after a rotation.
 */
export function partsOf(variable: string, value: string): readonly Part[] {
  const parts: Part[] = [];
  const add = (label: string, text: string, isNamedSecret: boolean): void => {
    parts.push({ name: `${variable}.${label}`, value: text, isNamedSecret });
  };
  const isUrl = URL_START.test(value);
  const isNamedSecret = ISSUED.test(value) || (isSecretName(variable) && !isUrl);
  parts.push({ name: variable, value, isNamedSecret });
  const addEscaped = (label: string, text: string, isNamed: boolean): void => {
    add(label, decoded(text), isNamed);
    if (decoded(text) !== text) add(`${label}.escaped`, text, isNamed);
  };
  if (isUrl) {
    const [, user = '', password = ''] = LOGIN.exec(value) ?? [];
    addEscaped('password', password, true);
    // An HTTP API takes its key as a user without a password.
    addEscaped('user', user, password === '' && /^https?:/.test(value) && user.length >= MIN_ITEM_LENGTH);
    const path = /:\/\/[^/?]*([^?]*)/.exec(value)?.[1] ?? '';
    const segments = path.split('/');
    const isHook = /^https?:/.test(value) && (/HOOK|SECRET/i.test(variable) || /hook/i.test(value));
    for (const [at, segment] of segments.entries()) {
      const isLong = segment.length >= (/\d/.test(segment) ? MIN_ITEM_LENGTH : MIN_RANDOM_LENGTH);
      // The URLs of a CI job have the id of its commit.
      const isGenerated = /^https?:/.test(value) && looksRandom(segment) && !/^[\da-f]{40}$/.test(segment);
      const isToken = isGenerated || (isHook && at === segments.length - 1 && isLong);
      if (segment !== '') add(`path${at}`, segment, isToken);
    }
  }
  for (const [, key, text = '', field, literal = ''] of /[="]/.test(value) ? value.matchAll(SETTING) : []) {
    if (key !== undefined) addEscaped(key, text, isSecretName(key) || /^pwd$/i.test(key));
    else if (field !== undefined) add(field, unquoted(literal), isSecretName(field));
  }
  // A list of keys, `user:password`, `Bearer TOKEN`, or the lines of a private key.
  const items = isNamedSecret && !/^[[{]/.test(value) ? value.split(/(?:[\s,;:|]|\\n)+/) : [];
  if (items.length > 1)
    for (const [at, item] of items.entries()) {
      const isToken = item.length >= MIN_ITEM_LENGTH && !/^(?:[A-Za-z][a-z]*|-+BEGIN|.*---)$/.test(item);
      add(String(at + 1), item, isToken);
    }
  return parts.filter((part) => part.value !== '');
}

/**
 * Returns the parts of a configuration file's settings. Most of them have some word such as `key` in their name, so a
 * readable value counts only under the name of a credential.
 */
export function partsOfSetting(name: string, value: string): readonly Part[] {
  const isNamed = isCredentialName(name) && isPlausible(value);
  return partsOf(name, value).map((part) => ({
    ...part,
    isNamedSecret:
      part.isNamedSecret &&
      (isNamed || URL_START.test(value) || looksGenerated(value) || looksGenerated(part.value)),
  }));
}

/**
 * Returns the secrets among the parts of one source's variables. In a private file, a value that looks generated is one under any name. In the
 * environment it is not, because that has the ids of commits and sessions.
 */
export function secretsAmong(parts: readonly Part[], source: 'file' | 'environment'): readonly Part[] {
  // The password of a development database often equals the name of its user or of the database.
  const names = new Set(
    parts
      .filter(
        ({ name, isNamedSecret }) => !isNamedSecret && /(?:USER|NAME|DB|DATABASE|\.user|\.path1)$/.test(name),
      )
      .map(({ value }) => value)
      .filter((value) => !looksRandom(value)),
  );
  return parts.filter(
    ({ value, isNamedSecret }) =>
      (isNamedSecret || (source === 'file' && looksRandom(value))) &&
      value.length >= MIN_SECRET_LENGTH &&
      !QUANTITY.test(value) &&
      !KEY_FILE.test(value) &&
      !/^\$(?:\{\w+\}|[A-Z_]+)$/.test(value) &&
      !PUBLIC_WORDS.has(value.toLowerCase()) &&
      !names.has(value),
  );
}
