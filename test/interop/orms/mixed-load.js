import { EventEmitter } from "node:events";
import knex from "knex";
import pg from "pg";
import { DataTypes, Sequelize } from "sequelize";

const rounds = 40;

/** Runs `round` from four callers. It writes, reads, and returns whether a replica served the read. Returns the replicas' share. */
async function shareOf(round) {
  const caller = async (_, who) => {
    let onReplica = 0;
    for (let n = 0; n < rounds; n++) if (await round(`${who}-${n}`)) onReplica++;
    return onReplica;
  };
  const counts = await Promise.all(Array.from({ length: 4 }, caller));
  return counts.reduce((sum, count) => sum + count) / (counts.length * rounds);
}

/** Everyday writes, transactions and reads by library. Each needs the table `visits (id serial PRIMARY KEY, name text UNIQUE, n int)`. */
export const loads = {
  async knex(pool) {
    const db = knex({ client: "pg", connectionPool: pool });
    return await shareOf(async (name) => {
      await db("visits").insert({ name, n: 1 }).onConflict("name").merge();
      await db.transaction((tx) => tx("visits").where({ name }).increment("n"));
      return (await db("visits").count().select(db.raw("pg_is_in_recovery() AS replica")))[0].replica;
    });
  },

  async sequelize(pool) {
    class Client extends pool.Client {
      connection = new EventEmitter();
    }
    const sequelize = new Sequelize("postgres://", {
      dialectModule: { ...pg, Client },
      logging: false,
      standardConformingStrings: false,
      keepDefaultTimezone: true,
      dialectOptions: { clientMinMessages: "ignore" },
    });
    const Visit = sequelize.define("visit", { name: { type: DataTypes.TEXT, unique: true }, n: DataTypes.INTEGER }, { timestamps: false });
    const attributes = [
      [sequelize.fn("count", sequelize.col("id")), "visits"],
      [sequelize.fn("pg_is_in_recovery"), "replica"],
    ];
    try {
      return await shareOf(async (name) => {
        await Visit.upsert({ name, n: 1 });
        await sequelize.transaction((transaction) => Visit.increment("n", { where: { name }, transaction }));
        return (await Visit.findAll({ attributes, raw: true }))[0].replica;
      });
    } finally {
      await sequelize.close();
    }
  },
};
