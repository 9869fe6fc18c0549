import type { Child } from "hono/jsx";

interface CommandProps {
  readonly label: string;
  readonly text: string;
}

/** A shell command with a copy button. */
export function Command({ label, text }: CommandProps): Child {
  return (
    <div class="command">
      <span class="quiet">{label}</span>
      <code>{text}</code>
      <button type="button" class="button" data-copy={text} aria-label={`Copy: ${label}`} hidden>
        Copy
      </button>
    </div>
  );
}
