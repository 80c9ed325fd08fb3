// Without the root, Next.js would take the repository around build/ci for the project.
export default {
  turbopack: { root: import.meta.dirname },
  outputFileTracingRoot: import.meta.dirname,
  experimental: { cpus: 1 },
};
