import { accessSync, constants } from "node:fs";
import { delimiter, join } from "node:path";
import axe from "axe-core";
import { type Browser, type BrowserContextOptions, chromium, type Page } from "playwright-core";
import { type PeerSuite, peerSuite } from "../project/peer-suite.ts";

const executablePath = (process.env["PATH"] ?? "")
  .split(delimiter)
  .map((dir) => join(dir, "chromium"))
  .find(isExecutable);

/** Whether Debian's Chromium is here. Tests in a browser are skipped without it, but not on CI. */
export function browserSuite(name: string): PeerSuite {
  return peerSuite(name, executablePath === undefined ? "chromium is not installed" : undefined);
}

export interface PageOptions extends BrowserContextOptions {
  /** The width of the window in pixels. Default 1280. */
  readonly width?: number;
}

/** A page in a browser with everything that went wrong on it. Disposing it closes it. */
export interface WatchedPage extends AsyncDisposable {
  readonly page: Page;
  /** What the console showed as an error, requests that failed, dialogs, and requests to other sites. Tests may take away what they expect. */
  readonly problems: string[];
  /** Throws if anything went wrong, or if axe-core finds something serious on what the page shows now. */
  check(): Promise<void>;
}

/** Chromium without a window. Each page has its own cookies. Disposing the browser closes them all. */
export class TestBrowser implements AsyncDisposable {
  readonly #browser: Browser;

  private constructor(browser: Browser) {
    this.#browser = browser;
  }

  static async open(): Promise<TestBrowser> {
    if (executablePath === undefined) throw new Error("chromium is not installed");
    return new TestBrowser(await chromium.launch({ executablePath }));
  }

  /** Opens a page. What it loads must come from the site of `url`. */
  async visit(url: string, { width = 1280, ...options }: PageOptions = {}): Promise<WatchedPage> {
    const context = await this.#browser.newContext({ viewport: { width, height: 900 }, ...options });
    const page = await context.newPage();
    const problems = watch(page, new URL(url).origin);
    await page.goto(url);
    const check = async () => {
      const found = [...problems, ...(options.javaScriptEnabled === false ? [] : await barriers(page))];
      if (found.length > 0) throw new Error(`${page.url()}\n${found.join("\n")}`);
    };
    return { page, problems, check, [Symbol.asyncDispose]: () => context.close() };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#browser.close();
  }
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

function watch(page: Page, origin: string): string[] {
  const problems: string[] = [];
  page.on("console", (message) => {
    if (message.type() === "error") problems.push(`console: ${message.text()} (${message.location().url})`);
  });
  page.on("pageerror", (error) => void problems.push(`error of a script: ${error.message}`));
  page.on("requestfailed", (request) => {
    const why = request.failure()?.errorText;
    // A page that is left gives up what it still loads, and a download is no page.
    if (why !== "net::ERR_ABORTED") problems.push(`request failed: ${request.url()}: ${why}`);
  });
  page.on("request", (request) => {
    const url = new URL(request.url());
    if (url.protocol !== "data:" && url.origin !== origin) problems.push(`request to another site: ${url.href}`);
  });
  page.on("dialog", (dialog) => {
    problems.push(`dialog: ${dialog.message()}`);
    void dialog.dismiss();
  });
  return problems;
}

/** What keeps some people from using the page. */
async function barriers(page: Page): Promise<string[]> {
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate<axe.AxeResults>("axe.run()");
  const serious = violations.filter(({ impact }) => impact === "serious" || impact === "critical");
  return serious.map(
    ({ id, help, nodes }) =>
      `${id}: ${help}: ${nodes
        .map(({ html }) => html)
        .join(" ")
        .slice(0, 1000)}`,
  );
}
