/** One requirement, as docs/requirements.md has it. */
interface Requirement {
  readonly id: string;
  /** Files and folders, from the top of the repository. */
  readonly built: readonly string[];
  /** Ids of properties. */
  readonly properties: readonly string[];
  /** Paths of tests, from the top of the repository. */
  readonly tests: readonly string[];
}

const ID = /^(?:S\d\.\d|C\d)$/;

/** Reads the tables of docs/requirements.md: a row for each id, with where it is built and where asserted. */
export function readRequirements(text: string): readonly Requirement[] {
  const requirements: Requirement[] = [];
  for (const line of text.split('\n')) {
    if (!line.startsWith('|')) continue;
    const [, id = '', ...cells] = line.split('|').map((cell) => cell.trim());
    if (!ID.test(id)) continue;
    const [, built = '', asserted = ''] = cells;
    const named = codeIn(asserted);
    requirements.push({
      id,
      built: codeIn(built),
      properties: named.filter((name) => !name.includes('/')),
      tests: named.filter((name) => name.includes('/')),
    });
  }
  return requirements;
}

function codeIn(cell: string): readonly string[] {
  return [...cell.matchAll(/`([^`]+)`/g)].map(([, code = '']) => code);
}
