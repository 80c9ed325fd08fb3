/** Prints the names of all globals of a process that runs only this module. */
process.stdout.write(JSON.stringify(Object.getOwnPropertyNames(globalThis)));
