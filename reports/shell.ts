/** The syntax of a printed command. PowerShell's also works in `cmd.exe`, unless it has a variable or a `$`. */
export type Shell = 'posix' | 'powershell';

/** The fields of `process` that tell the shell. Users' projects need not have Node's types. */
interface HostProcess {
  readonly platform: string;
  readonly env: Readonly<Record<string, string | undefined>>;
}

/** Returns the shell for which commands are printed. On Windows, Git Bash and its like set one of two variables. */
export function hostShell({ platform, env }: HostProcess = process): Shell {
  return platform === 'win32' && !env['SHELL'] && !env['MSYSTEM'] ? 'powershell' : 'posix';
}

/** Quotes a text as a single argument for the host's shell. */
export function shellQuote(text: string): string {
  return hostShell() === 'posix' ? posixQuote(text) : powershellQuote(text);
}

/** Returns a command that runs `command` with these environment variables, and does not leave them set. */
export function withVariables(
  variables: Readonly<Record<string, string>>,
  command: string,
  shell: Shell = hostShell(),
): string {
  const entries = Object.entries(variables);
  if (shell === 'posix')
    return [...entries.map(([name, value]) => `${name}=${posixQuote(value)}`), command].join(' ');
  return [
    ...entries.map(([name, value]) => `$env:${name}=${powershellString(value)}`),
    command,
    ...entries.map(([name]) => `$env:${name}=$null`),
  ].join('; ');
}

/** Quotes a text as a single argument for a POSIX shell. Control characters are written as octal escapes. */
export function posixQuote(text: string): string {
  if (/^[A-Za-z0-9_./:=@%+,-]+$/.test(text)) return text;
  if (!/[\p{Cc}\p{Cf}]/u.test(text)) return `'${text.replaceAll("'", `'\\''`)}'`;
  const escaped = text.replace(/[%\\']|[\p{Cc}\p{Cf}]/gu, (sign) => {
    const bytes = Array.from(
      new TextEncoder().encode(sign),
      (byte) => `\\${byte.toString(8).padStart(3, '0')}`,
    );
    return sign === '%' ? '%%' : bytes.join('');
  });
  return `"$(printf '${escaped}')"`;
}

/** Quotes a text as a single argument for PowerShell, which splits an unquoted `-a.b` at its dot. */
export function powershellQuote(text: string): string {
  return /^(?:--[\w-]|[\w./\\:])[\w./\\:=+-]*$|^-\w+$/.test(text) ? text : powershellString(text);
}

/** PowerShell also takes typographic quotes for the end of a string. A `$` at the end names no variable. */
function powershellString(text: string): string {
  const escaped = text.replace(/[`"“”„]|\$(?!$)|[\p{Cc}\p{Cf}]/gu, (sign) =>
    /\p{C}/u.test(sign) ? `$([char]::ConvertFromUtf32(${sign.codePointAt(0)}))` : `\`${sign}`,
  );
  return `"${escaped}"`;
}
