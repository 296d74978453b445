-- compatible
-- A keyed hash of the unionid joins a resident's identities in the official account and the mini-program.
ALTER TABLE wechat_accounts ADD COLUMN union_index VARCHAR(64) NOT NULL DEFAULT '';
CREATE INDEX wechat_accounts_union ON wechat_accounts (union_index);
-- The OAuth states that were used, until they would have expired.
CREATE TABLE used_login_states (
  state_hash VARCHAR(64) NOT NULL PRIMARY KEY,
  expires_at DATETIME(3) NOT NULL
);
