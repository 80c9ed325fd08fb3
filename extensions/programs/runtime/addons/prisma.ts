/**
 * The hint for programs that use Prisma's native query engine, which opens its own sockets outside the
 * simulation. Since version 6.16, Prisma works without it.
 */
export const PRISMA_HINT =
  "It belongs to Prisma's native query engine. With Prisma 6.16 or newer, add engineType = \"client\" to the generator block of schema.prisma, run 'npm install @prisma/adapter-pg && npx prisma generate', and create the client with new PrismaClient({ adapter: new PrismaPg({ connectionString: process.env.DATABASE_URL }) }). For MySQL, use PrismaMariaDb of @prisma/adapter-mariadb.";

/**
 * Returns whether a stack trace passes through a Prisma runtime that needs the native query engine. Such a
 * runtime runs commands to locate the engine before it loads it.
 */
export function isPrismaEngine(stack = ''): boolean {
  return /(?:@prisma\/client|prisma[\w/-]*)\/runtime\/(?:library|binary|index)\.m?js:/.test(stack);
}
