/** One requirement from scenarios/requirements.md. */
interface Requirement {
  readonly id: string;
  /** The files and folders that implement the requirement, as paths from the repository's root. */
  readonly built: readonly string[];
  /** The ids of the properties that check the requirement. */
  readonly properties: readonly string[];
  /** The tests that check the requirement, as paths from the repository's root. */
  readonly tests: readonly string[];
}

const ID = /^(?:S\d\.\d|C\d)$/;

/**
 * Parses the tables of scenarios/requirements.md. Each row has an id, the implementing files, and the properties
 * and tests that check it.
 */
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
