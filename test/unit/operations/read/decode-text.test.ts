import { expect, test } from "vitest";
import { decodeText } from "../../../../src/operations/read/index.ts";
import { encodeText } from "../../../support/base/encode-text.ts";

test.each([
  ["GBK", "你好"],
  ["GBK", "// 这是一个中文注释\nint main() { return 0; }\n"],
  ["GBK", "name=张三"],
  ["BIG5", "你好世界"],
  ["SHIFT_JIS", "修正"],
  ["SHIFT_JIS", "設定"],
  ["SHIFT_JIS", "変更前"],
  ["SHIFT_JIS", "仕様書.txt"],
  ["BIG5", "這是一個測試檔案"],
  ["SHIFT_JIS", "テスト"],
  ["SHIFT_JIS", "山田太郎"],
  ["SHIFT_JIS", `${"int a;\n".repeat(5000)}// バグを修正\n`],
  ["EUC-JP", "こんにちは世界"],
  ["EUC-KR", "안녕하세요 세계"],
  ["CP1251", "// Это комментарий на русском языке\nint main() { return 0; }\n"],
  ["KOI8-R", "Привет, это тест"],
  ["ISO-8859-1", "Größe"],
  ["ISO-8859-1", "André Müller"],
  ["ISO-8859-1", "Grüße äöüß"],
  ["ISO-8859-2", "Příští týden se podíváme na to, jak je možné používat nové funkce pro práci se soubory."],
  ["ISO-8859-1", "naïve café"],
  ["ISO-8859-1", "mañana se ve, niño"],
  ["ISO-8859-1", "où est-ce? voilà\nmère père frère"],
  ["ISO-8859-1", "non è così"],
  ["ISO-8859-9", "Bu bir Türkçe dosyadır ve içinde bazı karakterler vardır"],
  ["CP1252", "“I’m here"],
  ["CP1252", "It’s “quoted” – 5 €"],
  ["UTF-8", "\ufeffa name keeps its BOM"],
])("%s is detected in text %#", (encoding, text) => {
  expect(decodeText(encodeText(encoding, text).toString("latin1"))).toBe(text);
});

test.each([
  ["GBK", "这是一个用于测试的文件，它包含了中文的内容。"],
  ["GBK", "int a = 0; /* 这是注释 */ "],
  ["SHIFT_JIS", "int a = 0; /* 値を返します */\n"],
])("%s is detected wherever the sample of %j ends", (encoding, part) => {
  const bytes = encodeText(encoding, part.repeat(40)).toString("latin1");
  for (let indent = 0; indent < 40; indent++) expect(decodeText(" ".repeat(indent) + bytes).trimStart()).toBe(part.repeat(40));
});

test("a truncated character does not make UTF-8 another encoding", () => {
  const text = "Привет, это длинный тест";
  expect(decodeText(Buffer.from(text).subarray(0, -1).toString("latin1"))).toBe(`${text.slice(0, -1)}\ufffd`);
});
