-- compatible
-- Owners who came by a recorded change of owners other than an inheritance. It tells a later buyer from the owner on a
-- voter roll that names nobody for the home.
CREATE TABLE purchases (
  owner_id CHAR(26) NOT NULL PRIMARY KEY,
  bought_at DATETIME(3) NOT NULL
);
