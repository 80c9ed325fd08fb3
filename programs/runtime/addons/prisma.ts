/** Prisma's query engine opens its own sockets, outside of the simulation. Since 6.16, Prisma works without it. */
export const PRISMA_HINT =
  "It belongs to Prisma's native query engine. With Prisma 6.16 or newer, add engineType = \"client\" to the generator block of schema.prisma, run 'npm install @prisma/adapter-pg && npx prisma generate', and create the client with new PrismaClient({ adapter: new PrismaPg({ connectionString: process.env.DATABASE_URL }) }). For MySQL, use PrismaMariaDb of @prisma/adapter-mariadb.";

/** Whether a stack passes through a Prisma runtime that needs the engine. It runs commands to find that, before it loads it. */
export function isPrismaEngine(stack = ''): boolean {
  return /(?:@prisma\/client|prisma[\w/-]*)\/runtime\/(?:library|binary|index)\.m?js:/.test(stack);
}
