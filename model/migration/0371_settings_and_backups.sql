-- compatible
-- What was set in the browser, encrypted; the environment prevails.
CREATE TABLE settings (
  name VARCHAR(64) NOT NULL PRIMARY KEY,
  content TEXT NOT NULL
);
-- Each attempt at a backup. The replica that inserts the next number makes it.
CREATE TABLE backups (
  number BIGINT NOT NULL PRIMARY KEY,
  kind VARCHAR(16) NOT NULL,
  state VARCHAR(16) NOT NULL,
  started_at DATETIME(3) NOT NULL,
  alive_at DATETIME(3) NOT NULL,
  path VARCHAR(1000) NOT NULL,
  size BIGINT NOT NULL,
  problem VARCHAR(40) NOT NULL
);
