const userInfo = /^([A-Za-z][A-Za-z0-9+.-]*:\/\/)([^/?#]*)@/;
const secretParameter = /([?&](?:sig|[^=&#]*(?:password|passwd|secret|token|credential|(?:access|account)_?key)[^=&#]*)=)([^&#]+)/gi;

/** Whether the URL names a user, with or without a password. */
export function hasUserInfo(url: string): boolean {
  return userInfo.test(url);
}

/** Whether the URL contains a password, before its host or as a parameter. */
export function hasPassword(url: string): boolean {
  return url !== maskUrl(url);
}

/** Replaces each password in the URL by `***`. Returns text that is no URL unchanged. */
export function maskUrl(url: string): string {
  return url
    .replace(userInfo, (_, scheme: string, info: string) => {
      const colon = info.indexOf(":");
      return colon < 0 || colon === info.length - 1 ? `${scheme}${info}@` : `${scheme}${info.slice(0, colon)}:***@`;
    })
    .replace(secretParameter, "$1***");
}
