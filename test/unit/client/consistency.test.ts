import { expect, test } from "vitest";
import { Consistency } from "../../../src/client/consistency.ts";

test("an answer replaces the tokens that its call sent, and an empty answer removes them", () => {
  const consistency = new Consistency("a, b");
  expect(consistency.text).toBe("a,b");
  consistency.update("a,b", "c");
  expect(consistency.text).toBe("c");
  consistency.update("c", "");
  expect(consistency.text).toBe("");
});

test("concurrent calls keep each other's writes", () => {
  const consistency = new Consistency("");
  const sent = consistency.text;
  consistency.update(sent, "write");
  consistency.update(sent, "");
  consistency.update(sent, "other");
  consistency.update(sent, "write");
  expect(consistency.text).toBe("other,write");
});

test("the client keeps the newest tokens, as many as a node reads", () => {
  const consistency = new Consistency("");
  for (let i = 0; i < 20; i++) consistency.update("", `t${i}`);
  expect(consistency.text.split(",")).toEqual(Array.from({ length: 16 }, (_, i) => `t${i + 4}`));
});
