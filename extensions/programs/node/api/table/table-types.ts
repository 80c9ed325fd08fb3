/**
 * What a program gets for a member of Node's API.
 *
 * - `pure`: Node's own code, which depends on nothing outside the program.
 * - `simulated`: Lockstep's code, or Node's on a simulated clock, disk or network.
 * - `refused`: a call ends the run without a verdict.
 */
export type Treatment = 'pure' | 'simulated' | 'refused';

/**
 * The names of each object's members, separated by white space. A key is the object's path, which starts with a
 * module, `globalThis` or `unexported`, as in `fs.Dir.prototype`.
 * An object that has several paths is listed under one of them.
 */
export type ApiTable = Readonly<Record<string, Readonly<Partial<Record<Treatment, string>>>>>;
