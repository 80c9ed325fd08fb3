/** The order in which three timers fire that are due in the same millisecond. */
export const fired: string[] = [];

setTimeout(() => fired.push('first'), 100);
setTimeout(() => {
  setTimeout(() => fired.push('other'), 50);
}, 50);
setTimeout(() => fired.push('second'), 100);
