import { posix } from "node:path";
import type { ByteString } from "../../../base/index.ts";
import type { Patch } from "./patch-reader.ts";

/** Totals over the files of a diff. */
export interface DiffTotals {
  readonly files: number;
  readonly lines: number;
  readonly bytes: number;
}

export interface DiffLimits {
  /** The diff ends when the files exceed one of these totals. */
  readonly stopAt?: DiffTotals;
  /** Past `stopAt`, the diff continues, but without patches. Default false. */
  readonly allPaths?: boolean;
  /** Past one of these totals, patches are omitted. */
  readonly collapseAfter?: DiffTotals;
  /** Patches of this size or more are omitted. */
  readonly patchBytes?: number;
  /** The same per extension, such as `.txt`, or per file name for files without one. */
  readonly patchBytesOfExtension?: Readonly<Record<string, number>>;
}

/** Which limits a file's patch has hit. */
export interface LimitStatus {
  /** The patch is omitted because the totals so far exceed `collapseAfter`. */
  readonly isCollapsed: boolean;
  /** The patch is omitted because it is too large itself. */
  readonly isTooLarge: boolean;
  /** The diff has reached `stopAt`. */
  readonly isOverflow: boolean;
}

/** Tracks the totals of a diff against its limits. */
export class DiffBudget {
  readonly #limits: DiffLimits;
  readonly #used = { files: 0, lines: 0, bytes: 0 };
  #isOver = false;

  constructor(limits: DiffLimits) {
    this.#limits = limits;
  }

  /** The size from which the file's patch is omitted. */
  patchBytes(path: ByteString): number {
    if (this.#isOver) return 0;
    const { patchBytes = Number.POSITIVE_INFINITY, patchBytesOfExtension = {} } = this.#limits;
    const name = posix.basename(path);
    // Unlike `extname`, this finds an extension in `.txt`.
    const dot = name.lastIndexOf(".");
    const key = dot === -1 ? name : name.slice(dot);
    return Object.hasOwn(patchBytesOfExtension, key) ? (patchBytesOfExtension[key] as number) : patchBytes;
  }

  /** Counts a file whose content differs or that was moved. */
  add(patch: Patch, path: ByteString): LimitStatus {
    const { stopAt, collapseAfter } = this.#limits;
    const used = this.#used;
    used.files++;
    used.lines += patch.lines;
    used.bytes += patch.lineBytes;
    const isCollapsed =
      collapseAfter !== undefined &&
      patch.lines > 0 &&
      (used.files > collapseAfter.files || used.lines > collapseAfter.lines || used.bytes > collapseAfter.bytes);
    const isTooLarge = !this.#isOver && !isCollapsed && patch.sizeBytes >= this.patchBytes(path);
    if (isCollapsed || isTooLarge) {
      // Omitted lines are not charged to the budget.
      used.lines -= patch.lines;
      used.bytes -= patch.sizeBytes;
    }
    this.#isOver ||= stopAt !== undefined && (used.files > stopAt.files || used.lines >= stopAt.lines || used.bytes >= stopAt.bytes);
    return { isCollapsed, isTooLarge, isOverflow: this.#isOver };
  }
}
