import { EventEmitter } from "node:events";
import pg from "pg";
import { DataTypes, Sequelize } from "sequelize";

function open(pool, url) {
  // Sequelize has its own pool and asks for clients. It looks for settings of the server on the client's connection.
  const Client = class extends pool.Client {
    connection = this.connection ?? new EventEmitter();
  };
  return new Sequelize(url, {
    dialectModule: { ...pg, Client },
    logging: false,
    // Without these it changes settings on each connection, which then has to be one to the primary.
    standardConformingStrings: false,
    clientMinMessages: false,
    keepDefaultTimezone: true,
  });
}

export async function work(pool, settle, url) {
  const sequelize = open(pool, url);
  const Person = sequelize.define(
    "person",
    { name: { type: DataTypes.TEXT, unique: true }, score: DataTypes.FLOAT },
    { timestamps: false },
  );
  await sequelize.sync();
  const inserted = await Person.bulkCreate([{ name: "Ada", score: 1.5 }, { name: "Bob" }]);
  const committed = await sequelize.transaction(async (transaction) => {
    await Person.create({ name: "Cem" }, { transaction });
    const inner = await sequelize.transaction({ transaction });
    await Person.create({ name: "Dot" }, { transaction: inner });
    await inner.rollback();
    return await Person.findAll({ transaction, order: ["id"] });
  });
  const failed = await sequelize
    .transaction((transaction) => Person.bulkCreate([{ name: "Eve" }, { name: "Ada" }], { transaction }))
    .catch(({ name }) => name);
  await settle();
  const found = await Person.findAll({ order: ["id"] });
  await sequelize.close();
  return { inserted, committed, failed, found };
}

/** Returns the port of the server on which each kind of transaction has read. */
export async function transactions(pool, lb, url) {
  const sequelize = open(pool, url);
  const port = async (transaction) => (await sequelize.query("SELECT inet_server_port() AS port", { transaction, plain: true })).port;
  const reading = (isolationLevel) => () => sequelize.transaction({ readOnly: true, isolationLevel }, port);
  const ports = {
    declaredLater: await sequelize.transaction({ isolationLevel: "REPEATABLE READ" }, async (transaction) => {
      await sequelize.query("SET TRANSACTION READ ONLY", { transaction });
      return await port(transaction);
    }),
    inBlock: await lb.useReplicasForReadQueries(reading()),
    inFallback: await lb.fallbackToReplicasForAmbiguousQueries(reading()),
    refusingWrites: await lb.useReplicasForReadQueries({ onWrite: "throw" }, reading("REPEATABLE READ")),
    serializable: await lb.useReplicasForReadQueries({ onWrite: "throw" }, reading("SERIALIZABLE")),
    thenWriting: await lb.fallbackToReplicasForAmbiguousQueries(() =>
      sequelize.transaction(async (transaction) => {
        const before = await port(transaction);
        await sequelize.query("INSERT INTO visits (n) VALUES (1)", { transaction });
        return [before, await port(transaction)];
      }),
    ),
  };
  await sequelize.close();
  return ports;
}
