import { type Surface, SurfaceBuilder } from "./graph.ts";
import { addJsonApi } from "./json-api.ts";
import { addCommands, addKeys, addReferenceTables } from "./operations.ts";
import { addTypes } from "./types.ts";

/** The public surface of the checkout in `root`, whose packages must be installed. */
export async function readSurface(root: string): Promise<Surface> {
  const surface = new SurfaceBuilder();
  addTypes(surface, root);
  await addCommands(surface, root);
  await addKeys(surface, root);
  addReferenceTables(surface, root);
  addJsonApi(surface, root);
  return surface;
}
