-- For which voters an SMS was confirmed. One message may stand for several.
CREATE TABLE sms_voters (
  run_id CHAR(26) NOT NULL,
  message_id CHAR(26) NOT NULL,
  voter_id VARCHAR(26) NOT NULL,
  PRIMARY KEY (run_id, message_id, voter_id)
);
