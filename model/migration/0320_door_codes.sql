-- The mini-program codes that WeChat has drawn. They never expire, so printing does not depend on WeChat twice.
CREATE TABLE door_codes (
  account VARCHAR(100) NOT NULL,
  scene VARCHAR(32) NOT NULL,
  media_type VARCHAR(16) NOT NULL,
  picture_base64 MEDIUMTEXT NOT NULL,
  drawn_at DATETIME(3) NOT NULL,
  PRIMARY KEY (account, scene)
);
