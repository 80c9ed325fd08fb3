/** What begins a command in a sentence. In a block for a shell, every line is one. */
const TYPED = /^(?:(?:npx|npm|lockstep|--scenario|docs\/examples\/\S+\.sh) |\.ci\/run(?: |$))/;

/** Lockstep, however it is called, with its arguments; in a sentence about a scenario, these may stand alone. */
const LOCKSTEP = /^(?:(?:npx lockstep|lockstep|npm run (?:-s )?sim(?: --)?)(?: |$)|(?=--scenario ))(.+)?$/;

/** What a page has a reader type. */
interface PageCommands {
  /** The arguments of each command of Lockstep. */
  readonly lockstep: readonly string[];
  /** Commands of other programs, and of the project's own scripts. */
  readonly others: readonly string[];
}

/** Each command that a page shows, in a block or in a sentence, without the remark beside it. */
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
    // Without arguments it is only the name of the command.
    lockstep: all.flatMap((line) => LOCKSTEP.exec(line)?.[1] ?? []),
    others: all.filter((line) => !LOCKSTEP.test(line)),
  };
}
