/** For whom the tests change repositories, as GitLab names people. */
export const jane = {
  glId: "user-123",
  glUsername: "janedoe",
  name: Buffer.from("Jane Doe"),
  email: Buffer.from("janedoe@gitlab.com"),
  timezone: "Asia/Shanghai",
};
