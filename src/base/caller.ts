/** The sender of a request, as far as the node knows. */
export interface Caller {
  /** The user's name; "" if the request names none. */
  readonly user: string;
  /** GitLab's id of the user or key that pushes, for example `user-7`. */
  readonly glId?: string;
  /** GitLab's name for the repository, for example `project-3`. */
  readonly glRepository?: string;
  /** GitLab's path of the project, for example `group/project`. */
  readonly glProjectPath?: string;
  /** Whether the writer is an operator's tool that does its own authorization, such as a backup restore. */
  readonly isProgram?: boolean;
  /** The protocol by which the user reached the first server. Undefined if unknown. */
  readonly protocol?: "http" | "ssh" | "web";
  /** The remote address of the request. */
  readonly address?: string | undefined;
  /** The user's IP address, if GitLab forwarded it. */
  readonly forwardedFor?: string;
  /** Opaque data that GitLab wants back in `/allowed` and `/post_receive`, in base64. It has options such as `skip_ci`. */
  readonly clientContext?: string;
  /** The maximum size of a pack that the user may push. Default: the node's limit. */
  readonly maxPackBytes?: number | undefined;
  /** The requested operation: the full name of a gRPC method, or a smart HTTP service such as `git-receive-pack`. */
  readonly action?: string;
  /** Correlates the lines of all logs for one request. */
  readonly correlationId?: string;
}

/** Placeholder for an unidentified caller. */
export const unknownCaller: Caller = { user: "" };
