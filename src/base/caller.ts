/** Who sends a request, as far as the node knows. */
export interface Caller {
  /** The user's name; "" if the request names none. */
  readonly user: string;
  /** GitLab's id of the user or key that pushes, for example `user-7`. */
  readonly glId?: string;
  /** GitLab's name for the repository, for example `project-3`. */
  readonly glRepository?: string;
  /** GitLab's path of the project, for example `group/project`. */
  readonly glProjectPath?: string;
  /** Whether a program of the operator writes, which has checked itself what is allowed. It restores a backup, for example. */
  readonly isProgram?: boolean;
  /** How the user reached the first server. Undefined if that is not known. */
  readonly protocol?: "http" | "ssh" | "web";
  /** The network address that the request came from. */
  readonly address?: string | undefined;
  /** The IP address of the user, if GitLab has named it. */
  readonly forwardedFor?: string;
  /** Opaque data that GitLab wants back in `/allowed` and `/post_receive`, in base64. It has options such as `skip_ci`. */
  readonly clientContext?: string;
  /** The largest pack that the user may push. Default: that of the node. */
  readonly maxPackBytes?: number | undefined;
  /** What was asked for: the full name of a gRPC method, or a request of git over HTTP such as `git-receive-pack`. */
  readonly action?: string;
  /** Joins the lines of all logs about one request. */
  readonly correlationId?: string;
}

/** Stands for a caller of whom nothing is known. */
export const unknownCaller: Caller = { user: "" };
