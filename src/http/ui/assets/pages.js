// A redirect from another node leaves a mark in the address. Without it, the address can be shared.
const basePath = new URL(document.currentScript.src).pathname.replace(/\/-\/assets\/.*$/, "");
const marked = location.pathname.slice(basePath.length).match(/^\/-\/hop\/1(?:\/-\/trace\/[^/]+)?(\/.*)$/);
if (marked) history.replaceState(null, "", basePath + marked[1] + location.search + location.hash);

// The ids in a Markdown document have a prefix, which links from other sites lack.
if (location.hash && !document.querySelector(":target")) {
  const wanted = `#user-content-${location.hash.slice(1)}`.toLowerCase();
  const anchors = [...document.querySelectorAll(".document [id]")];
  anchors.find(({ id }) => `#${encodeURIComponent(id)}`.toLowerCase() === wanted)?.scrollIntoView();
}

// Buttons that copy a command are of no use without a script, so they are hidden until now.
for (const button of document.querySelectorAll("button[data-copy]")) {
  button.hidden = !navigator.clipboard;
  const say = (text) => () => {
    button.textContent = text;
  };
  button.addEventListener("click", () => {
    // The browser asks its user first, who may say no.
    navigator.clipboard.writeText(button.dataset.copy).then(say("Copied"), say("Copy failed"));
  });
}

// An address may name lines of a file: #L10, or #L10-L20. Lines that are not on this page are on another one.
const source = document.querySelector("pre.source");
function showLines() {
  const [, from, to = from] = location.hash.match(/^#L(\d+)(?:-L(\d+))?$/) ?? [];
  for (const line of source.querySelectorAll(".chosen")) line.classList.remove("chosen");
  if (from === undefined) return;
  const first = document.getElementById(`L${from}`);
  const query = new URLSearchParams(location.search);
  const start = String(Math.max(1, from - 10));
  if (!first && query.get("from") !== start) {
    query.set("from", start);
    location.replace(`${location.pathname}?${query}${location.hash}`);
  }
  for (let number = Number(from); number <= Number(to); number++) {
    const line = document.getElementById(`L${number}`);
    if (!line) break;
    line.classList.add("chosen");
  }
  first?.scrollIntoView({ block: "center" });
}
if (source) {
  // With the shift key, a click on a number chooses all lines from the last one on.
  source.addEventListener("click", (event) => {
    const from = location.hash.match(/^#L(\d+)/)?.[1];
    const to = event.target.id?.match(/^L(\d+)$/)?.[1];
    if (!event.shiftKey || from === undefined || to === undefined) return;
    event.preventDefault();
    const [first, last] = [Number(from), Number(to)].sort((a, b) => a - b);
    location.hash = `#L${first}-L${last}`;
  });
  addEventListener("hashchange", showLines);
  showLines();
}

// Some pages show what happens now. The node sends their parts again when these change, and hidden pages do not listen.
const live = document.querySelector("[data-news]");
if (live) {
  const state = live.querySelector("[data-news-state]");
  const shortestWaitMs = 1000;
  let waitMs = shortestWaitMs;
  let news;
  let retry;
  const show = ({ id, html }) => {
    const part = document.getElementById(id);
    // People who use the keyboard stay where they are.
    const focused = [...part.querySelectorAll("a")].indexOf(document.activeElement);
    part.innerHTML = html;
    part.querySelectorAll("a")[focused]?.focus();
  };
  const listen = () => {
    news?.close();
    clearTimeout(retry);
    if (document.hidden) return;
    news = new EventSource(live.dataset.news);
    news.onmessage = ({ data }) => {
      waitMs = shortestWaitMs;
      state.textContent = "Updates live.";
      show(JSON.parse(data));
    };
    news.onerror = () => {
      news.close();
      state.textContent = `Disconnected since ${new Date().toLocaleTimeString()}.`;
      retry = setTimeout(listen, waitMs * (0.5 + Math.random()));
      waitMs = Math.min(waitMs * 2, 30_000);
    };
  };
  document.addEventListener("visibilitychange", listen);
  listen();
}
