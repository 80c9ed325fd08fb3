/**
 * Returns a function that warns, once, if a member in the option `learners` has become a voter. A member that loses its
 * folder takes its role, and that of the others, from that option again.
 */
export function promotionWarning(learners: readonly string[], voters: () => readonly string[]): () => void {
  let hasWarned = false;
  return () => {
    const name = learners.find((each) => voters().includes(each));
    if (name === undefined || hasWarned) return;
    hasWarned = true;
    process.emitWarning(
      `startMember: ${name} is a voter now: remove it from the option learners on all members`,
    );
  };
}
