import type { OpenFile } from "./open-file.ts";

const images: Readonly<Record<string, string>> = {
  avif: "image/avif",
  bmp: "image/bmp",
  gif: "image/gif",
  ico: "image/x-icon",
  jpeg: "image/jpeg",
  jpg: "image/jpeg",
  png: "image/png",
  svg: "image/svg+xml",
  webp: "image/webp",
};

/** The media type of an image, by its file name. Undefined for other files, symbolic links and LFS pointers. */
export function imageType({ path, isLink, lfs }: OpenFile): string | undefined {
  if (isLink || lfs === "missing") return undefined;
  const extension = /\.([a-z]+)$/i.exec(path)?.[1]?.toLowerCase() ?? "";
  return Object.hasOwn(images, extension) ? images[extension] : undefined;
}
