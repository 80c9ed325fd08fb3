/** Matches the start of a command in prose. In a shell code block, every line is a command. */
const TYPED = /^(?:(?:npx|npm|lockstep|--scenario|docs\/examples\/\S+\.sh) |\.ci\/run(?: |$))/;

/**
 * Matches any invocation of Lockstep and captures its arguments. Prose may show `--scenario …` without the
 * command.
 */
const LOCKSTEP =
  /^(?:(?:npx (?:--no-install )?lockstep|lockstep|npm run (?:-s )?sim(?: --)?)(?: |$)|(?=--scenario ))(.+)?$/;

/** The commands that a page of the manual tells the reader to type. */
interface PageCommands {
  /** The arguments of each Lockstep command. */
  readonly lockstep: readonly string[];
  /** Commands of other programs, and of the project's own scripts. */
  readonly others: readonly string[];
}

/** Returns the commands that a page shows in code blocks or in prose, without trailing comments. */
export function commandsOf(page: string): PageCommands {
  const blocks = [...page.matchAll(/^```(\w*)\n([^]*?)^```/gm)].flatMap(([, language, text = '']) => {
    const lines = text.split('\n').filter((line) => line !== '');
    return language === 'sh' ? lines : language === '' ? lines.filter((line) => TYPED.test(line)) : [];
  });
  const prose = page.replace(/^```[^]*?^```/gm, '');
  const inline = [...prose.matchAll(/`([^`\n]+)`/g), ...prose.matchAll(/^ {4}(.*)$/gm)]
    .map(([, text = '']) => text)
    .filter((text) => TYPED.test(text));
  const all = [...blocks, ...inline].flatMap((line) =>
    (line.split(/ {2,}| #/)[0]?.trim() ?? '').split(' && '),
  );
  return {
    // A mention without arguments is only the command's name, so skip it.
    lockstep: all.flatMap((line) => LOCKSTEP.exec(line)?.[1] ?? []),
    others: all.filter((line) => !LOCKSTEP.test(line)),
  };
}
