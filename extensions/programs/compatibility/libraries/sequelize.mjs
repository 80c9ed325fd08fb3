import { DataTypes, Sequelize } from 'sequelize';
import { outcome } from './exchange.mjs';
import { exchangeSales } from './sale.mjs';

export { outcome };

/** Over a connection to a real PostgreSQL, which is a node. */
await exchangeSales(() => {
  const database = new Sequelize(process.env.DATABASE_URL, { dialect: 'postgres' });
  const columns = { name: DataTypes.TEXT, stock: DataTypes.INTEGER };
  const Item = database.define('items', columns, { timestamps: false });
  return () =>
    database.transaction(async (transaction) => {
      await Item.decrement('stock', { where: { name: 'lamp' }, transaction });
      const item = await Item.findOne({ where: { name: 'lamp' }, transaction });
      return item.stock;
    });
});
