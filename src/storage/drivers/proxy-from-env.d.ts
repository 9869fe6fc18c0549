declare module "proxy-from-env" {
  /** The URL of the proxy that the environment names for `url`; "" if there is none. */
  export function getProxyForUrl(url: string): string;
}
