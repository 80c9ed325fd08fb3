/** Delays the module's export by one second. */
await new Promise((resolve) => setTimeout(resolve, 1000));
export const answer = { is: 42 };
