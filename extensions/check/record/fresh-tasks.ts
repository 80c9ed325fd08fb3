/** These variables make Turborepo and Nx run each task. A result from their caches would leave out the requests of its tests. */
export const FRESH_TASKS = { TURBO_FORCE: 'true', NX_SKIP_NX_CACHE: 'true' } as const;
